/** How a run differs from another. Answers, maps and sliders share this scale (docs/effects.md). */

import * as strings from '#strings/effect-labels.ts';

/**
 * From the least to the worst. `unknown`: the runs were not compared. `none`: every process does the same. A run that
 * is no better and no worse is `fine` if it ends well, `same` if both go wrong, and otherwise `undecided`.
 * The page shows `lucky` in place of `fine` where nothing promises the good end.
 */
export const DIFFERENCES = [
  'unknown',
  'none',
  'better',
  'fine',
  'same',
  'lucky',
  'undecided',
  'slower',
  'refused',
  'stuck',
  'harm',
  'broken',
] as const;
export type Difference = (typeof DIFFERENCES)[number];

export const DIFFERENCE_WORDS: Readonly<Record<Difference, string>> = {
  unknown: strings.unknown,
  none: strings.none,
  better: strings.hides,
  fine: strings.fine,
  same: strings.failsAnyway,
  lucky: strings.lucky,
  undecided: strings.undecided,
  slower: strings.slower,
  refused: strings.refused,
  stuck: strings.stuck,
  harm: strings.harm,
  broken: strings.broken,
};

export function isWorse(difference: Difference): boolean {
  return DIFFERENCES.indexOf(difference) >= DIFFERENCES.indexOf('slower');
}

/** One thing that differs. Without a name, `before` and `now` are sentences, and `now` may be empty. */
export interface Row {
  readonly name: string;
  readonly before: string;
  readonly now: string;
}

/** The core of a gain or a loss, by which the effects of many runs are grouped and ranked. */
export interface EffectSummary {
  /** The claim, the work or the measure that it concerns. */
  readonly topic: string;
  /** It fits into a span of a map. */
  readonly brief: string;
  /** For a narrow span. */
  readonly briefest?: string | undefined;
  /** What holds although work is undone. */
  readonly safe?: string | undefined;
  /** Among effects of one kind, more is worse. */
  readonly size: number;
}
