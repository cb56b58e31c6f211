/** Opens the scenario that a command line names: a file, standard input, a link or a gallery path. */
import { existsSync } from 'node:fs';
import { MAX_JSON_BYTES } from '../../core/scenario/limits.ts';
import { isLink } from '../../core/scenario/link/read-link.ts';
import { kindOf } from '../../interop/file-kind.ts';
import { hasSequence } from '../../interop/sequences/find-sequences.ts';
import { asHashLink } from '../../teach/page-links.ts';
import { InputError } from '../api/input-error.ts';
import { type Opened, openLink, openText } from '../api/open-scenario.ts';
import { atMost } from './arguments.ts';
import type { Arguments } from './command.ts';
import { openLog } from './log-file.ts';
import { nameOf, readScenarioFile } from './read-file.ts';
import { openSequence } from './sequence-file.ts';
import { warn } from './stderr.ts';
import { fileError } from './wrong-file.ts';

export const SCENARIO_HELP = [
  'SCENARIO is a file (text, JSON, a link or a saved picture), - for standard input, a link in quotes,',
  "a gallery path such as '#/raft/start-up', or a famous failure: '#/failure/ID'.",
  'A sequence diagram in Mermaid or PlantUML, or a small log with vector clocks, is read as a run of vector clocks.',
];

export async function loadScenario(positionals: readonly string[], values: Arguments['values'] = {}): Promise<Opened> {
  const [argument] = atMost(1, positionals);
  if (argument === undefined) throw new InputError('name a scenario: a file, or a link in quotes');
  // A file's name may contain a `#` too.
  if ((argument.includes('#') || isLink(asHashLink(argument))) && !existsSync(argument))
    return openLink(argument, warn);
  const file = await readScenarioFile(argument, MAX_JSON_BYTES);
  if (!file.ok) throw await fileError(argument, ['scenario', 'sequence', 'unknown'], file.error);
  const { text, view } = file.value;
  if (kindOf(text) === 'sequence') return openSequence(nameOf(argument), text, values);
  try {
    return { ...(await openText(text, warn)), ...(view && { view }) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (kindOf(text) !== 'scenario' && hasSequence(text)) return openSequence(nameOf(argument), text, values);
    if (kindOf(text) === 'log') return openLog(nameOf(argument), text);
    throw await fileError(argument, ['scenario', 'link'], error.message);
  }
}
