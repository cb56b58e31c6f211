/** Turns the command line into the plan of a test, and a test back into a command line. */

import { readFaults } from '../../../analysis/programs/fault-text.ts';
import { DEFAULT_SETTINGS, shortLoadNote } from '../../../analysis/programs/settings.ts';
import type { Trial } from '../../../analysis/programs/shrink-test.ts';
import { listOf, numberOf, readSettings, withPlainDashes } from '../../../analysis/programs/test-flags.ts';
import { count } from '../../../core/base/words.ts';
import { MAX_SEED } from '../../../core/scenario/limits.ts';
import { InputError, OptionError, orThrow } from '../../api/input-error.ts';
import { readCount } from '../../api/options.ts';
import { parseArguments } from '../arguments.ts';
import type { Arguments } from '../command.ts';
import { readFile } from '../read-file.ts';
import { FLAGS, IGNORED_FLAGS } from './flags.ts';

type Values = Arguments['values'];
type Note = (text: string) => void;

export interface Plan extends Trial {
  readonly bin: string;
  readonly args: readonly string[];
  /** undefined: one run, which is not shrunk. */
  readonly seeds: number | undefined;
  readonly values: Values;
}

const MAX_SEEDS = 1_000_000;
const MAX_NODES_FILE_BYTES = 64 * 1024;

export async function readPlan(given: Arguments, note: Note): Promise<Plan> {
  const { values, args } = separate(given, note);
  const { bin } = values;
  if (typeof bin !== 'string' || bin === '')
    throw new InputError('name your program with --bin, as in: lightcone test -w echo --bin ./echo.py');
  const settings = orThrow(readSettings(values, await readNodeCount(values, note)));
  const seedsFlag = values.seeds === undefined ? 'test-count' : 'seeds';
  const seeds = readCount(values[seedsFlag], seedsFlag, 1, Math.min(MAX_SEEDS, MAX_SEED - settings.seed + 1));
  const faults = typeof values.faults === 'string' ? readFaults(values.faults, settings) : undefined;
  if (faults?.ok === false) throw new OptionError('faults', `faults: ${faults.error}`);
  if (faults !== undefined && settings.nemesis.length > 0) note('--nemesis has no effect together with --faults.');
  const shortLoad = shortLoadNote(settings);
  if (shortLoad !== undefined) note(shortLoad);
  if (values.workload === undefined) note(`There is no -w, so the workload is ${settings.workload}.`);
  for (const [flag, { help }] of Object.entries(IGNORED_FLAGS))
    if (Object.hasOwn(values, flag)) note(`--${flag} ${help}.`);
  return { bin, args, settings, faults: faults?.value, seeds, values };
}

/** As in Maelstrom, loose words are arguments of the program. They are often typing mistakes, so they get a note. */
function separate({ values, positionals, afterDashes }: Arguments, note: Note): Pick<Plan, 'values' | 'args'> {
  const loose = positionals.slice(0, positionals.length - afterDashes);
  const repaired = loose.map(withPlainDashes);
  const more = parseArguments(repaired, FLAGS);
  // `-nemesis` parses as `-n emesis`.
  const glued = [...listOf(values.node).map((name) => `n${name}`), `w${values.workload}`];
  const flag = glued.map((word) => word.replace(/=.*/, '')).find((word) => Object.hasOwn(FLAGS, word));
  if (flag !== undefined) throw new InputError(`Unknown option '-${flag}': did you mean --${flag}?`);
  for (const [index, word] of loose.entries())
    if (word !== repaired[index]) note(`"${word}" is read as ${repaired[index]}.`);
  if (more.positionals.length > 0 && values.bin !== undefined)
    note(`"${more.positionals.join(' ')}" belongs to no flag, so it is passed to the program.`);
  return { values: { ...values, ...more.values }, args: [...more.positionals, ...positionals.slice(loose.length)] };
}

async function readNodeCount(values: Values, note: Note): Promise<number> {
  const file = values['nodes-file'];
  const lines = typeof file === 'string' ? orThrow(await readFile(file, MAX_NODES_FILE_BYTES)) : '';
  const names = [lines, values.nodes, values.node].flatMap(listOf);
  const given = values['node-count'];
  const nodeCount = typeof given === 'string' ? numberOf(given) : names.length || DEFAULT_SETTINGS.nodeCount;
  if (names.length > 0)
    note(
      `The test has ${count(nodeCount, 'node')}. Names always count from n0, and --node-count sets how many there are.`,
    );
  return nodeCount;
}
