/** A side-by-side line diff. */

interface DiffRow {
  /** undefined if the line exists only on the right. */
  readonly left: string | undefined;
  readonly right: string | undefined;
}

/** Above this many line pairs, the quadratic alignment is skipped and lines are paired by position. */
const MAX_PAIRS = 100_000;
const MAX_ROWS = 100;
const ELLIPSIS: DiffRow = { left: '⋯', right: '⋯' };

/** Equal lines share a row, and so does a line with its replacement. */
export function diffLines(left: readonly string[], right: readonly string[]): readonly DiffRow[] {
  const shorter = Math.min(left.length, right.length);
  let [head, tail] = [0, 0];
  while (head < shorter && left[head] === right[head]) head += 1;
  while (head + tail < shorter && left.at(-1 - tail) === right.at(-1 - tail)) tail += 1;
  const [one, other] = [left.slice(head, left.length - tail), right.slice(head, right.length - tail)];
  const middle = one.length * other.length > MAX_PAIRS ? zip(one, other) : aligned(one, other);
  const [first, last] = [left.slice(0, head), left.slice(left.length - tail)];
  return [...zip(first, first), ...middle, ...zip(last, last)];
}

/** Shortens a long diff to the changed rows and their neighbours, up to a limit. A row of dots marks each gap. */
export function shortened(rows: readonly DiffRow[]): readonly DiffRow[] {
  if (rows.length <= MAX_ROWS) return rows;
  const kept: DiffRow[] = [];
  for (const [index, row] of rows.entries()) {
    const matters = index === 0 || rows.slice(index - 1, index + 2).some(({ left, right }) => left !== right);
    if (matters && kept.length < MAX_ROWS) kept.push(row);
    else if (kept.at(-1) !== ELLIPSIS) kept.push(ELLIPSIS);
  }
  return kept;
}

function zip(left: readonly string[], right: readonly string[]): readonly DiffRow[] {
  return Array.from({ length: Math.max(left.length, right.length) }, (_, row) => ({
    left: left[row],
    right: right[row],
  }));
}

function aligned(left: readonly string[], right: readonly string[]): readonly DiffRow[] {
  const common = commonLengths(left, right);
  const rows: DiffRow[] = [];
  let [i, j] = [0, 0];
  while (i < left.length || j < right.length) {
    const [removed, added]: [string[], string[]] = [[], []];
    while ((i < left.length || j < right.length) && !(i < left.length && left[i] === right[j])) {
      if (j >= right.length || (i < left.length && at(common, i + 1, j) >= at(common, i, j + 1)))
        removed.push(left[i++] as string);
      else added.push(right[j++] as string);
    }
    rows.push(...zip(removed, added));
    if (i < left.length && j < right.length) rows.push({ left: left[i++], right: right[j++] });
  }
  return rows;
}

/** The length of the longest common subsequence of each pair of suffixes, indexed by their starts. */
function commonLengths(left: readonly string[], right: readonly string[]): readonly (readonly number[])[] {
  const table = Array.from({ length: left.length + 1 }, () => new Array<number>(right.length + 1).fill(0));
  for (let i = left.length - 1; i >= 0; i -= 1)
    for (let j = right.length - 1; j >= 0; j -= 1)
      (table[i] as number[])[j] =
        left[i] === right[j] ? at(table, i + 1, j + 1) + 1 : Math.max(at(table, i + 1, j), at(table, i, j + 1));
  return table;
}

function at(table: readonly (readonly number[])[], i: number, j: number): number {
  return table[i]?.[j] ?? 0;
}
