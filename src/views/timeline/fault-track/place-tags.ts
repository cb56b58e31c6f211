/** Finds free places for the labels of clips that are too thin or too short to hold them. */
import type { Size } from '../../../core/base/geometry.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';

/** A label's font in the style sheet, and its padding with the borders, px. */
export const WORDS = { font: { ...FONTS.strong, size: 13 }, padding: 19 } as const;
/** Clips below this height hold no text or icon, px. */
export const LEAST_HEIGHT = 14;
const TAG = { height: 15, padding: 8, gap: 1 } as const;
/** So much of a thin clip's start is never covered, px. */
const START = 10;
const LATER_CLAUSES = /([,:] |[，：]).*/;

interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

export interface TaggedClip extends Box {
  readonly index: number;
  readonly instant: boolean;
  /** Empty if it gets no tag. */
  readonly label: string;
  /** The width that the clip itself has for words. */
  readonly room: number;
}

/** Its place is relative to its clip. */
export interface Tag {
  readonly text: string;
  readonly left: number;
  readonly top: number;
}

/** The label, and its first clause. */
export function wordingsOf(label: string): readonly string[] {
  return [label, label.replace(LATER_CLAUSES, '')];
}

export function fitsIn(room: number, text: string): boolean {
  return textWidth(text, WORDS.font) + WORDS.padding <= room;
}

/** By the clip's index. A tag touches its clip, and covers no other label and no clip's start. */
export function placeTags(clips: readonly TaggedClip[], track: Size): ReadonlyMap<number, Tag> {
  const ownWords = ({ label, room, height }: TaggedClip) =>
    height < LEAST_HEIGHT ? undefined : wordingsOf(label).find((text) => fitsIn(room, text));
  const obstacles = clips.map((clip): Box => {
    if (clip.height < LEAST_HEIGHT) return { ...clip, width: Math.min(clip.width, START) };
    const words = clip.instant ? ownWords(clip) : undefined;
    return words ? { ...clip, width: textWidth(words, WORDS.font) + WORDS.padding } : clip;
  });
  const wanting = clips.filter((clip) => clip.label !== '' && ownWords(clip) === undefined);
  const attempt = (wordings: (label: string) => readonly string[]) => {
    const taken = [...obstacles];
    const tags = new Map<number, Tag>();
    for (const clip of wanting)
      for (const text of wordings(clip.label)) {
        const box = freeBox(clip, textWidth(text, WORDS.font) + TAG.padding, taken, track);
        if (box === undefined) continue;
        taken.push(box);
        tags.set(clip.index, { text, left: box.x - clip.x, top: box.y - clip.y });
        break;
      }
    return tags;
  };
  const whole = attempt(wordingsOf);
  if (whole.size === wanting.length) return whole;
  const short = attempt((label) => wordingsOf(label).slice(-1));
  return short.size > whole.size ? short : whole;
}

/** The first free place after the clip's start, or else the one before it. */
function freeBox(clip: Box, width: number, taken: readonly Box[], track: Size): Box | undefined {
  const height = Math.min(TAG.height, clip.height < LEAST_HEIGHT ? TAG.height : clip.height);
  const y = Math.max(Math.min(clip.y + (clip.height - height) / 2, track.height - height), 0);
  const inRow = taken.filter((one) => one.y < y + height && one.y + one.height > y);
  const after = [0, ...inRow.map((one) => one.x + one.width + TAG.gap)]
    .filter((x) => x >= clip.x && x <= clip.x + clip.width + TAG.gap)
    .sort((a, b) => a - b);
  const before = inRow.map((one) => one.x - width - TAG.gap).filter((x) => Math.abs(x + width - clip.x) <= START);
  const x = [...after, ...before].find(
    (left) =>
      left >= 0 &&
      left + width <= track.width &&
      inRow.every((one) => one.x >= left + width || one.x + one.width <= left),
  );
  return x === undefined ? undefined : { x, y, width, height };
}
