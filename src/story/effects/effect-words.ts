import * as strings from '#strings/effect-labels.ts';
import type { EffectKind } from './effect.ts';

export const EFFECT_WORDS: Readonly<Record<EffectKind, string>> = {
  none: strings.none,
  absorbed: strings.absorbed,
  slower: strings.slower,
  refused: strings.refused,
  stuck: strings.stuck,
  harm: strings.harm,
  broken: strings.broken,
  better: strings.better,
  unknown: strings.unknown,
};
