/**
 * Keeps bars that overlap in time apart. The returned function takes them in the order of their starts, and gives each
 * the first free row. If `most` rows are taken, it is the last.
 */
export function stacker(most = Infinity): (from: number, to: number) => number {
  const ends: number[] = [];
  return (from, to) => {
    let row = 0;
    while (row < most - 1 && (ends[row] ?? from) > from) row += 1;
    ends[row] = Math.max(ends[row] ?? to, to);
    return row;
  };
}
