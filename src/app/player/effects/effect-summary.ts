import { joined } from '../../../core/base/words.ts';
import type { Effect } from '../../../story/effects/effect.ts';

/** How much is said before a press: the verdict, also the result, or also the first step, which says what was hit. */
export type Extent = 'verdict' | 'result' | 'cause';

/** Without the sentences that `outcome` has. */
export function summaryOf({ path, steps, result }: Effect, outcome: string, extent: Extent): string {
  if (extent === 'verdict') return '';
  const said = sentencesOf(outcome).map((sentence) => sentence.trim());
  const rest = sentencesOf(result).filter((sentence) => !said.includes(sentence.trim()));
  const told = path.length === 0 ? steps : steps.slice(0, extent === 'cause' || rest.length === 0 ? 1 : 0);
  return joined([...told.map(({ text }) => text).filter((text) => !outcome.includes(text)), rest.join('').trim()]);
}

function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=\. |。)/);
}
