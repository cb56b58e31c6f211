import { closest, quote } from '../../core/base/sentences.ts';
import { synonymsOf } from '../../protocols/synonyms.ts';

/** A word that more topics share says nothing about which is meant. */
const MAX_SUGGESTIONS = 3;

/** `; did you mean "consensus"?` for a typo or a usual name such as `paxos`. Empty if none of `ids` fits. */
export function topicSuggestion(name: string, ids: readonly string[]): string {
  const named = ids.filter((id) => wordsOf(`${id} ${synonymsOf(id)}`).includes(wordsOf(name)));
  const typo = closest(name, ids);
  const meant = typo === undefined ? named : [typo];
  return meant.length === 0 || meant.length > MAX_SUGGESTIONS ? '' : `; did you mean ${meant.map(quote).join(' or ')}?`;
}

/** With a blank on both sides of each word. */
function wordsOf(text: string): string {
  return ` ${text
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim()} `;
}
