/** The names that a scenario gives to its processes and clients. */

import { unknownWord } from '../../base/sentences.ts';
import type { ProcessId } from '../../model/scenario.ts';
import { MAX_PROCESS_NAME_LENGTH } from '../limits.ts';
import type { ProblemList } from '../problems.ts';
import type { Cast } from './cast.ts';

/** In the order of the cast. */
export function readNames(
  json: Readonly<Record<string, unknown>>,
  cast: Cast,
  problems: ProblemList,
): Readonly<Record<ProcessId, string>> {
  const ids = [...cast.processes, ...cast.clients];
  for (const [id, name] of Object.entries(json)) {
    const wrong = ids.includes(id) ? whatIsWrong(name) : unknownWord(id, 'no process of this run', ids);
    if (wrong !== undefined) problems.add(`names.${id}`, wrong);
  }
  return Object.fromEntries(ids.flatMap((id) => (Object.hasOwn(json, id) ? [[id, String(json[id])]] : [])));
}

function whatIsWrong(name: unknown): string | undefined {
  if (typeof name !== 'string' || name.trim() === '') return 'a name is a text that is not empty';
  if (/[\p{Cc}\p{Cs}]/u.test(name)) return 'a name is one line of printable characters';
  return [...name].length > MAX_PROCESS_NAME_LENGTH
    ? `a name has at most ${MAX_PROCESS_NAME_LENGTH} characters`
    : undefined;
}
