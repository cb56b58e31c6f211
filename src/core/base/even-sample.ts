/** At most `count` items, including the first and the last. */
export function evenSample<Item>(items: readonly Item[], count: number): readonly Item[] {
  const kept = new Set(
    Array.from({ length: count }, (_, index) => Math.round((index * (items.length - 1)) / (count - 1))),
  );
  return items.filter((_, index) => kept.has(index));
}
