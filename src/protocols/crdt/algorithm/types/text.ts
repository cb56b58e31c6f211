/** Shared text as a Replicated Growable Array (Roh et al. 2011). A character is named by its timestamp. */
import { compareStamps, type Stamp } from './ids.ts';

/** `after` is the character to its left when it was typed, or null at the start. */
export type Character = Stamp & { readonly char: string; readonly after: Stamp | null; readonly deleted: boolean };
/** In reading order. Deleted characters stay as tombstones, because a concurrent insert may name them. */
export type Text = readonly Character[];

export function inserted(text: Text, character: Character): Text {
  const anchor = character.after === null ? -1 : indexOf(text, character.after);
  // Only without causal delivery: the character has no place, and is lost.
  if (character.after !== null && anchor < 0) return text;
  // Later inserts at this place come first. What was typed after them is later still, so it is skipped with them.
  const place = text.findIndex((other, index) => index > anchor && compareStamps(other, character) < 0);
  return text.toSpliced(place < 0 ? text.length : place, 0, character);
}

export function deleted(text: Text, target: Stamp): Text {
  return text.map((one) => (compareStamps(one, target) === 0 ? { ...one, deleted: true } : one));
}

/** All characters of both, deleted if either side says so. Where the two differ, the later one goes first, as above. */
export function mergeTexts(one: Text, other: Text): Text {
  const merged: Character[] = [];
  let next = 0;
  for (const mine of one) {
    let theirs = other[next];
    for (; theirs !== undefined && compareStamps(theirs, mine) > 0; theirs = other[next]) {
      merged.push(theirs);
      next += 1;
    }
    const twin = theirs !== undefined && compareStamps(theirs, mine) === 0 ? theirs : undefined;
    if (twin !== undefined) next += 1;
    merged.push(twin?.deleted ? twin : mine);
  }
  return merged.concat(other.slice(next));
}

export function isSameText(one: Text, other: Text): boolean {
  const isSame = (mine: Character, theirs: Character | undefined) =>
    mine.deleted === theirs?.deleted && compareStamps(mine, theirs) === 0;
  return one.length === other.length && one.every((mine, index) => isSame(mine, other[index]));
}

export function visible(text: Text): Text {
  return text.filter((character) => !character.deleted);
}

export function textValue(text: Text): string {
  return visible(text)
    .map(({ char }) => char)
    .join('');
}

function indexOf(text: Text, stamp: Stamp): number {
  return text.findIndex((character) => compareStamps(character, stamp) === 0);
}
