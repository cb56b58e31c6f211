/** The user's program: counting words (Dean and Ghemawat 2004, §2.1). */
import { abridged, fail, ok, type Result } from '../../toolkit.ts';

export type Pair = readonly [word: string, count: number];
export type Pairs = readonly Pair[];
export type Miscount = { readonly word: string; readonly expected: number; readonly actual: number };
type Splits = readonly (readonly string[])[];

/** More would not fit the picture. */
export const MOST = { splits: 6, words: 30, characters: 24 };

/** A bar ends a split. As in Hadoop's WordCount, only white space ends a word. */
export function splitsOf(text: string): Splits {
  return text
    .normalize('NFC')
    .split(/[|｜]/)
    .map((split) => split.match(/\S+/g) ?? [])
    .filter((words) => words.length > 0);
}

export function parseInput(text: string): Result<Splits, string> {
  const splits = splitsOf(text);
  const words = splits.flat();
  const long = words.find((word) => [...word].length > MOST.characters);
  if (words.length === 0) return fail('the input has no words: write some, such as "to be | or not to be"');
  if (splits.length > MOST.splits)
    return fail(`the input has ${splits.length} splits, and the limit is ${MOST.splits}: remove a |`);
  if (words.length > MOST.words) return fail(`the input has ${words.length} words, and the limit is ${MOST.words}`);
  if (long !== undefined)
    return fail(`"${abridged(long, 30)}" has more than ${MOST.characters} characters: put spaces between words`);
  return ok(splits);
}

export function inputWarning(text: string): string | undefined {
  const word = splitsOf(text)
    .flat()
    .find((one) => /[,;，、；](?!\d{3})/.test(one));
  return word && `"${word}" counts as one word, with its punctuation: only blanks divide words`;
}

export function map(words: readonly string[]): Pairs {
  return words.map((word) => [word, 1]);
}

/** hash(key) mod R (§3.1). The hash is the sum of the code points, so that it can be checked by hand. */
export function partitionOf(word: string, reduces: number): number {
  return [...word].reduce((sum, letter) => sum + (letter.codePointAt(0) ?? 0), 0) % reduces;
}

/** The sum for each word, sorted by word (§3.1, steps 5 and 6). */
export function reduce(pairs: Pairs): Pairs {
  const sums = new Map<string, number>();
  for (const [word, count] of pairs) sums.set(word, (sums.get(word) ?? 0) + count);
  return [...sums].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The most frequent word first. */
export function byCount(sums: Pairs): Pairs {
  return sums.toSorted((a, b) => b[1] - a[1]);
}

/** The words whose total in the output is not their number in the input. */
export function miscounts(input: string, output: Pairs): readonly Miscount[] {
  const found = new Map(reduce(output));
  return reduce(map(splitsOf(input).flat()))
    .map(([word, expected]) => ({ word, expected, actual: found.get(word) ?? 0 }))
    .filter(({ expected, actual }) => expected !== actual);
}

export function pairText([word, count]: Pair): string {
  return `${word}:${count}`;
}

export function pairsText(pairs: Pairs, most = 3): string {
  return pairs.slice(0, most).map(pairText).join(', ') + (pairs.length > most ? ' …' : '') || 'no words';
}
