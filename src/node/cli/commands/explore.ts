import { availableParallelism } from 'node:os';
import { notJudged } from '#strings/moments.ts';
import { failureOf, RANK, runOf } from '../../../analysis/explore/breaking/blame.ts';
import { compareSize } from '../../../analysis/explore/shrink.ts';
import { USUAL_SPACE } from '../../../analysis/explore/space.ts';
import { hitIn, targetsOf } from '../../../analysis/explore/target.ts';
import { misfitOf } from '../../../core/sim/goal/goal-situation.ts';
import { exploreScenario } from '../../api/explore.ts';
import { asInput, InputError, orThrow } from '../../api/input-error.ts';
import { type Opened, openText } from '../../api/open-scenario.ts';
import type { ExploreProgress } from '../../api/types.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { nameOf, readResults } from '../read-file.ts';
import { grouped, printError, showProgress } from '../stderr.ts';
import { print, printJson } from '../write-out.ts';

/** A result holds a scenario, its link and a chain of events. */
const MAX_RESULT_BYTES = 4 * 1024 * 1024;
const MAX_THREADS = 16;

export const command: Command = {
  usage: ['SCENARIO --seconds S [options]', 'SCENARIO --find ID [options]', '--merge FILE…'],
  notes: [
    ...SCENARIO_HELP,
    'Prints the smallest scenario found, and its link. With no goal, --find or --seconds it lists the ids.',
    'With --seconds and no --seeds it aims up to 60 faults of more kinds at the events of each run, and finds far more.',
    'It then also walks through the states of verify, unless --kinds or --faults restrict it.',
    'Under a changed rule it looks for what the change breaks, stops or costs, in any setting, as the page does.',
    'Exit code: 0 found, 2 bad input, 5 not found.',
  ],
  options: {
    find: { value: 'ID', help: 'a claim to break, or a situation to reach (default: the goal, or any safety claim)' },
    seconds: { value: 'S', help: 'search for this long, by every means unless --seeds is given' },
    seeds: { value: 'A-B', help: `the seeds to try (default: ${USUAL_SPACE.seeds.join('-')})` },
    faults: { value: 'N', help: `the most faults to add to one run (default: ${USUAL_SPACE.faults})` },
    kinds: { value: 'A,B', help: `the kinds of fault to add (default: ${USUAL_SPACE.kinds.join(',')})` },
    delays: { help: "vary the network's delay too" },
    shard: { value: 'I/N', help: 'try only part I of N, to share a search among machines' },
    workers: { value: 'N', help: 'threads (default: 1, or with --seconds one for each core, at most 16)' },
    json: { help: 'print one line of JSON, with the chain of events' },
    merge: { help: 'print the smallest of the results that shards wrote with --json' },
  },
  async run({ positionals, values }) {
    if (values.merge === true) return merge(positionals);
    const workers = values.seconds === undefined ? 1 : Math.min(availableParallelism(), MAX_THREADS);
    const opened = await loadScenario(positionals);
    const start = performance.now();
    let last: ExploreProgress | undefined;
    const result = await exploreScenario(opened, { workers, ...values }, (progress) => {
      last = progress;
      showProgress(describe(progress));
    });
    if (result === null) {
      const isUnjudged = last === undefined && misfitOf(opened.protocol) !== undefined;
      printError(isUnjudged ? notJudged : notFound(last, (performance.now() - start) / 1000));
      return EXIT.notFound;
    }
    if (values.json !== true && result.note !== undefined) printError(result.note);
    if (values.json === true) printJson(result);
    else print(`${result.scenario}\n\n${result.link}\n`);
    return EXIT.ok;
  },
};

function describe(progress: ExploreProgress): string {
  if (progress.phase === 'shrinking') return `Found one. Shrinking it: ${grouped(progress.tried)} attempts`;
  return `Searching: ${runsText(progress.tried, progress.total)}`;
}

function notFound(last: ExploreProgress | undefined, seconds: number): string {
  if (last?.phase !== 'searching') return 'No run was completed. Allow more --seconds or --seeds.';
  return `Not found in ${runsText(last.tried, last.total)} (${seconds.toFixed(1)} s). Other runs may still show it.`;
}

function runsText(tried: number, total: number): string {
  const counts = [tried, total].filter(Number.isFinite);
  return `${counts.map(grouped).join(' of ')} ${counts.at(-1) === 1 ? 'run' : 'runs'}`;
}

interface ShardResult extends Opened {
  readonly line: string;
}

async function merge(files: readonly string[]): Promise<number> {
  if (files.length === 0) throw new InputError('--merge takes the files that shards have written with --json');
  let best: ShardResult | undefined;
  for (const [index, file] of files.entries()) {
    for (const line of orThrow(await readResults(file, MAX_RESULT_BYTES))) {
      const result = await checkResult(line, nameOf(file));
      if (best === undefined || compareSize(result.scenario, best.scenario, result.protocol) < 0) best = result;
    }
    showProgress(`Merging: ${grouped(index + 1)} of ${grouped(files.length)} files`);
  }
  if (best === undefined) {
    printError(`No result in ${grouped(files.length)} ${files.length === 1 ? 'file' : 'files'}.`);
    return EXIT.notFound;
  }
  print(`${best.line}\n`);
  return EXIT.ok;
}

/** Runs the result's scenario again, to confirm that it shows what it claims to. */
async function checkResult(line: string, file: string): Promise<ShardResult> {
  const { scenario, found } = parseResult(line, file);
  const opened = await openText(String(scenario)).catch((error) => {
    throw error instanceof InputError ? new InputError(`${file}: scenario: ${error.problems[0]?.message}`) : error;
  });
  const target = targetsOf(opened.protocol).find(({ id }) => id === found);
  const hit = target
    ? hitIn(opened.scenario, opened.protocol, target)
    : failureOf(runOf(opened.scenario, opened.protocol), RANK.none)?.hit;
  if (hit === undefined || hit.target.id !== found)
    throw new InputError(`${file}: found: its scenario does not show "${String(found)}"`);
  return { ...opened, line };
}

function parseResult(line: string, file: string): { readonly scenario: unknown; readonly found: unknown } {
  return asInput(file, 'read', () => {
    const { scenario, found } = JSON.parse(line);
    return { scenario, found };
  });
}
