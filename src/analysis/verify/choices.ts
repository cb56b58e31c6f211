/** Enumerates all sequences of choices, where each choice can determine which choices follow. */

/** A choice of index `place` in a list of `count` items. */
export interface Pick {
  readonly place: number;
  readonly count: number;
}

/** The next sequence in lexicographic order, or undefined after the last. */
export function nextChoices(picks: readonly Pick[]): readonly number[] | undefined {
  const last = picks.findLastIndex(({ place, count }) => place + 1 < count);
  if (last < 0) return undefined;
  return picks.slice(0, last + 1).map(({ place }, index) => (index === last ? place + 1 : place));
}
