/** A few lines from all over a file, so that guessing takes no longer for a large one. */
import { plainText } from '../../plain-text.ts';
import { isAside, knownHeading } from './known-words.ts';
import { type Line, lineOf, MAX_READ_OF_LINE } from './line.ts';

export const SAMPLE_LINES = 1_500;
/** Neighbours are taken together, so that a log with a period shows all its lines. */
const NEIGHBOURS = 15;

export function sampleOf(text: string, count = SAMPLE_LINES): Line[] {
  const lines: Line[] = [];
  const stretches = Math.ceil(count / NEIGHBOURS);
  const pattern = /[^\r\n]+/g;
  for (let index = 0; index < stretches * NEIGHBOURS; index += 1) {
    const start = Math.floor((Math.floor(index / NEIGHBOURS) * text.length) / stretches);
    if (start > pattern.lastIndex) {
      pattern.lastIndex = start;
      if (!pattern.test(text)) break;
    }
    const found = pattern.exec(text);
    if (found === null) break;
    lines.push(lineOf(cleanText(found[0].slice(0, 2 * MAX_READ_OF_LINE))));
  }
  return lines.filter((line) => line.text.trim() !== '' && !isAside(line) && knownHeading(line) === undefined);
}

const DOCKER_RECORD = /^\{"log":"(.*)","stream":"(stdout|stderr)","time":"([^"\n]{1,40})"\}$/gm;

/** Docker's json-file records are written as CRI writes them, where the program's line is not escaped. */
export function cleanText(written: string): string {
  const text = plainText(written).replace(/.[\u0300-\u036f]{1,4}/g, (letter) => letter.normalize());
  if (!text.includes('{"log":"')) return text;
  return text.replace(
    DOCKER_RECORD,
    (_, log: string, stream: string, time: string) =>
      `${time} ${stream} F ${plainText(unescaped(log)).trimEnd().replaceAll('\n', ' ')}`,
  );
}

const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/g;

/** The content of a JSON string, even of one that is cut off. */
export function unescaped(text: string): string {
  return text.replace(ESCAPE, (written) => (written === '\\"' ? '"' : String(JSON.parse(`"${written}"`))));
}

/** How often each item occurs, the most frequent first. */
export function tally<Item>(items: readonly Item[]): [Item, number][] {
  const counts = new Map<Item, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return [...counts].sort(([, one], [, other]) => other - one);
}
