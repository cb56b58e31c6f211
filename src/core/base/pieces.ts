/** Incremental work: a generator that yields wherever it may be paused. */
export type Pieces<Value = void> = Generator<undefined, Value>;

/** Iterations between two yields. */
const PIECE = 512;

/** Calls `visit` for each index in [first, end), yielding between batches. */
export function* walk(first: number, end: number, visit: (index: number) => void): Pieces {
  for (let start = first; start < end; start += PIECE) {
    if (start > first) yield;
    for (let index = start; index < Math.min(start + PIECE, end); index += 1) visit(index);
  }
}
