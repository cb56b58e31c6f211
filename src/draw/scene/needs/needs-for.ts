/** Computes a scene's space requirements at one time, including the measurements specific to its form. */

import { FONTS, textWidth } from '../../text.ts';
import type { Content } from '../input/content.ts';
import { wordsOfMessage } from '../input/messages.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { FormOf } from '../picture.ts';
import { addPair, mergeNeeds, NO_NEEDS, needsOf, type PairNeeds, pairKey, type SpaceNeeds } from './space-needs.ts';

export function needsFor(formOf: FormOf, content: Content): SpaceNeeds {
  return { ...needsOf(content), measures: new Map(Object.entries(formOf(content.scene).measure?.(content) ?? {})) };
}

/** Grows `needs` to fit anything in the input that the measurement missed. Returns the same object if it already fits. */
export function grownNeeds(formOf: FormOf, needs: SpaceNeeds, { run, world, content, focus }: SceneInput): SpaceNeeds {
  const pairs = new Map<string, PairNeeds>();
  for (const { from, to, send } of [...world.drawnFlights, ...world.undelivered])
    if (!needs.pairs.has(pairKey(from, to)))
      addPair(pairs, from, to, textWidth(wordsOfMessage(run, content.named, send), FONTS.strong));
  for (const { from, to, words } of focus)
    if (!needs.pairs.has(pairKey(from, to))) addPair(pairs, from, to, textWidth(words, FONTS.strong));
  return mergeNeeds(mergeNeeds(needs, needsFor(formOf, content)), { ...NO_NEEDS, pairs });
}
