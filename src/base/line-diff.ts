/** Two texts beside each other, line by line. */

interface DiffRow {
  /** undefined: the left text has no such line. */
  readonly left: string | undefined;
  readonly right: string | undefined;
}

/** Beyond so many pairs of lines none are searched for that belong together. */
const MOST_PAIRS = 100_000;
const MOST_ROWS = 100;
const LEFT_OUT: DiffRow = { left: '⋯', right: '⋯' };

/** Rows in the order of both texts: equal lines share one, and lines that stand in each other's place do as well. */
export function diffLines(left: readonly string[], right: readonly string[]): readonly DiffRow[] {
  const shorter = Math.min(left.length, right.length);
  let [head, tail] = [0, 0];
  while (head < shorter && left[head] === right[head]) head += 1;
  while (head + tail < shorter && left.at(-1 - tail) === right.at(-1 - tail)) tail += 1;
  const [one, other] = [left.slice(head, left.length - tail), right.slice(head, right.length - tail)];
  const middle = one.length * other.length > MOST_PAIRS ? beside(one, other) : aligned(one, other);
  const [first, last] = [left.slice(0, head), left.slice(left.length - tail)];
  return [...beside(first, first), ...middle, ...beside(last, last)];
}

/** Of many rows those that differ and their neighbours, and not too many of these; a row of dots stands for the others. */
export function shortened(rows: readonly DiffRow[]): readonly DiffRow[] {
  if (rows.length <= MOST_ROWS) return rows;
  const kept: DiffRow[] = [];
  for (const [index, row] of rows.entries()) {
    const matters = index === 0 || rows.slice(index - 1, index + 2).some(({ left, right }) => left !== right);
    if (matters && kept.length < MOST_ROWS) kept.push(row);
    else if (kept.at(-1) !== LEFT_OUT) kept.push(LEFT_OUT);
  }
  return kept;
}

function beside(left: readonly string[], right: readonly string[]): readonly DiffRow[] {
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
    const [only, others]: [string[], string[]] = [[], []];
    while ((i < left.length || j < right.length) && !(i < left.length && left[i] === right[j])) {
      if (j >= right.length || (i < left.length && at(common, i + 1, j) >= at(common, i, j + 1)))
        only.push(left[i++] as string);
      else others.push(right[j++] as string);
    }
    rows.push(...beside(only, others));
    if (i < left.length && j < right.length) rows.push({ left: left[i++], right: right[j++] });
  }
  return rows;
}

/** How many lines the rests from `i` and `j` on can have in common at most, by i and j. */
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
