/** Work that can be interrupted: it yields wherever the page may do something else. */
export type Pieces<Value = void> = Generator<undefined, Value>;

/** Steps of one piece. */
export const PIECE = 512;

/** Visits the numbers of [first, end). */
export function* walk(first: number, end: number, visit: (index: number) => void): Pieces {
  for (let start = first; start < end; start += PIECE) {
    if (start > first) yield;
    for (let index = start; index < Math.min(start + PIECE, end); index += 1) visit(index);
  }
}
