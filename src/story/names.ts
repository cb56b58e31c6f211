/** Puts the names of processes into texts, and leaves the user's own texts as they are. */
import type { Words } from '#say';
import * as strings from '#strings/moments.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import { displayName } from '../core/sim/display-name.ts';
import { isPartOf, lookalikesIn, type NamedRun } from './user-texts.ts';

export type { NamedRun };

/** For views that have the lanes of a trace, and perhaps no scenario. */
export function namedRun(
  protocol: NamedRun['protocol'],
  lanes: readonly ProcessId[],
  scenario: Partial<NamedRun['scenario']> = {},
): NamedRun {
  return { protocol, scenario: { ...scenario, processes: lanes, clients: [] } };
}

/** A process whose id is also a value keeps the id in sentences, so its label has both. */
export function nameOf(run: NamedRun, id: ProcessId): string {
  const name = displayName(run.protocol, run.scenario, id);
  return name !== id && lookalikesIn(run).ambiguous.has(id) ? `${name} (${id})` : name;
}

/** A quotation, or a word that is not part of a ballot (`2.P1`), an address (`S1-S2.7`), a value (`x=S1`) or a row (`S1→S2`). */
const WORD = /"[^"]*"|(?<![\w.=→-])([A-Za-z][A-Za-z0-9]*)(?:\/(\d+))?(?![\w=→]|[.-]\w)/g;

/** The sentence with the name of each process in place of its id. Quotations, such as a line to type, stay. */
export function withNames(run: NamedRun, words: Words): string {
  const sentence = String(words);
  const { processes, clients } = run.scenario;
  // Most texts of a scene are values, and have no process in them.
  const isIn = (id: ProcessId) => sentence.includes(id);
  if (!processes.some(isIn) && !clients.some(isIn)) return sentence;
  return sentence.replace(WORD, (word, id: string = '', number: string | undefined, index: number) => {
    const name = processes.includes(id) || clients.includes(id) ? displayName(run.protocol, run.scenario, id) : id;
    if (name === id) return word;
    const { ambiguous, occurrences } = lookalikesIn(run);
    if (ambiguous.has(id) || occurrences.get(id)?.some((written) => isPartOf({ text: sentence, index }, written)))
      return word;
    // Traces call a client's second request C1/2.
    if (!number || !clients.includes(id)) return name + word.slice(id.length);
    const request = strings.requestOf(number, name);
    return /(^|[.:] )$/.test(sentence.slice(0, index)) && sentence.endsWith('.')
      ? request.replace(/^./, (first) => first.toUpperCase())
      : request;
  });
}
