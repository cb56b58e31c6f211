/** Values of a key in alphabetical order. Appends make them long and alike, so that each comparison takes its time. */
import type { Pieces } from '../base/pieces.ts';

/** Characters that may be compared in one piece; a short value counts as so many. */
const [CHARACTERS_A_PIECE, LEAST_CHARACTERS] = [1_000_000, 100];

export function* alphabetical(values: readonly string[]): Pieces<string[]> {
  if (values.length < 2 || values.reduce((sum, value) => sum + costOf(value), 0) < CHARACTERS_A_PIECE)
    return values.toSorted();
  const middle = values.length >> 1;
  const one = yield* alphabetical(values.slice(0, middle));
  yield;
  const other = yield* alphabetical(values.slice(middle));
  const merged: string[] = [];
  let characters = 0;
  for (let [left, right] = [0, 0]; merged.length < values.length; ) {
    const [a, b] = [one[left], other[right]];
    const next = (b === undefined || (a !== undefined && a <= b) ? one[left++] : other[right++]) ?? '';
    merged.push(next);
    characters += costOf(next);
    if (characters % CHARACTERS_A_PIECE < costOf(next)) yield;
  }
  return merged;
}

function costOf({ length }: string): number {
  return length + LEAST_CHARACTERS;
}
