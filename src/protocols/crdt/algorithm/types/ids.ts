/** How updates are named and ordered. A replica is known by a letter: `a` for the first, `b` for the second. */

export type Letter = string;
/** A number for every replica. As a version vector: how many of its updates are included. */
export type Vector = Readonly<Record<Letter, number>>;
/** The unique name of an update: `a2` is the second update of replica a. */
export type Tag = { readonly origin: Letter; readonly number: number };
/** A Lamport timestamp. */
export type Stamp = { readonly origin: Letter; readonly time: number };

/** One for each of the most processes that a scenario may have. */
export const LETTERS: readonly Letter[] = [...'abcdefghijklmnop'];

export function tagText({ origin, number }: Tag): string {
  return `${origin}${number}`;
}

export function covers(vector: Vector, { origin, number }: Tag): boolean {
  return number <= (vector[origin] ?? 0);
}

/** Of each replica, the first update that `vector` includes and `known` does not. */
export function unseenIn(vector: Vector, known: Vector): readonly Tag[] {
  return Object.entries(known)
    .map(([origin, number]) => ({ origin, number: number + 1 }))
    .filter((tag) => covers(vector, tag));
}

export function combine(one: Vector, other: Vector, rule: (a: number, b: number) => number): Vector {
  return Object.fromEntries(Object.entries(one).map(([origin, number]) => [origin, rule(number, other[origin] ?? 0)]));
}

export function compareTexts(one: string, other: string): number {
  return Number(one > other) - Number(one < other);
}

/** A total order: the letter breaks ties. */
export function compareStamps(one: Stamp, other: Stamp): number {
  return one.time - other.time || compareTexts(one.origin, other.origin);
}
