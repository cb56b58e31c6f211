/** The page rates an effect with one of the outcome's three colours, or as no effect. Its sentence says the rest. */
import * as strings from '#strings/effect-labels.ts';
import type { EffectVerdict } from './effect.ts';

export type Rating = 'none' | 'fine' | 'harm' | 'broken';

export const RATING_WORDS: Readonly<Record<Rating, string>> = {
  none: strings.none,
  fine: strings.fine,
  harm: strings.harm,
  broken: strings.broken,
};

const HARMFUL: readonly EffectVerdict[] = ['refused', 'stuck', 'outage', 'harm'];
const HARMLESS: readonly EffectVerdict[] = ['absorbed', 'slower', 'same', 'better', 'faster'];

/** undefined: each of the four would mislead, as green would beside an outcome that is not green. */
export function ratingOf(verdict: EffectVerdict, endsWell: boolean): Rating | undefined {
  if (verdict === 'none' || verdict === 'broken') return verdict;
  if (HARMFUL.includes(verdict)) return 'harm';
  return endsWell && HARMLESS.includes(verdict) ? 'fine' : undefined;
}
