/** The error for a file that is meant for another command, or for the page. */

import type { FileKind } from '../../interop/file-kind.ts';
import { refusalOf } from '../../interop/foreign-formats.ts';
import { InputError } from '../api/input-error.ts';
import { nameOf, recognize } from './read-file.ts';

const USES: Readonly<Record<Exclude<FileKind, 'empty' | 'unknown' | 'foreign' | 'document'>, string>> = {
  scenario: 'a scenario: simulate, explore and verify take it',
  link: 'a link to a run: simulate, explore and verify take it',
  links: 'a list of links: grade takes it as answers',
  lesson: 'a lesson: drop it on the page to open it',
  course: 'a course map: drop it on the page to open it',
  runs: 'an export of Your runs: drop it on the page to import it',
  trace: 'the trace of a run: check-history takes it, and the page opens its run',
  history: 'a history of operations: check-history takes it',
  results: 'Jepsen’s results of a run: check-history takes the run’s folder or its history.edn',
  log: 'a log with vector clocks: draw takes it, and so does the page',
  'plain-log': 'a log without vector clocks: draw takes it, and so does the page',
  sequence: 'a sequence diagram: draw and link take it, and so does the page',
};

/** The error for a file that could not be read: `message` if it is of an accepted kind, or else what it is. */
export async function fileError(path: string, accepted: readonly FileKind[], message: string): Promise<InputError> {
  const file = await recognize(path);
  if (!file.ok) return new InputError(message);
  const { kind, head } = file.value;
  if (kind === 'empty' || kind === 'picture' || accepted.includes(kind)) return new InputError(message);
  const isRead = kind !== 'foreign' && kind !== 'document' && kind !== 'unknown';
  return new InputError(isRead ? `${nameOf(path)} is ${USES[kind]}` : refusalOf(nameOf(path), head));
}
