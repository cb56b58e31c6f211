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
const ROLE = / ?[(（][^)）]*[)）]/g;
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
  /** The length of the line that leads from the tag to its clip's start. */
  readonly leader: number;
}

/** The label, its first clause, and that without roles. */
export function wordingsOf(label: string): readonly string[] {
  const clause = label.replace(LATER_CLAUSES, '');
  return [label, clause, clause.replace(ROLE, '')];
}

export function fitsIn(room: number, text: string): boolean {
  return textWidth(text, WORDS.font) + WORDS.padding <= room;
}

/** By the clip's index. A tag covers no other label and no clip's start. */
export function placeTags(clips: readonly TaggedClip[], track: Size): ReadonlyMap<number, Tag> {
  const ownWords = ({ label, room, height }: TaggedClip) =>
    height < LEAST_HEIGHT ? undefined : wordingsOf(label).find((text) => fitsIn(room, text));
  const obstacles = clips.map((clip): Box => {
    if (clip.height < LEAST_HEIGHT) return { ...clip, ...bandOf(clip, track), width: Math.min(clip.width, START) };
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
        tags.set(clip.index, {
          text,
          left: box.x - clip.x,
          top: box.y - clip.y,
          leader: Math.max(clip.x - box.x - box.width, 0),
        });
        break;
      }
    return tags;
  };
  const whole = attempt(wordingsOf);
  if (whole.size === wanting.length) return whole;
  const short = attempt((label) => wordingsOf(label).slice(-1));
  return short.size > whole.size ? short : whole;
}

/** Tags stand in as many bands as the track has room for. A thin clip's tag is in the band of its middle. */
function bandOf({ y, height }: Box, track: Size): Pick<Box, 'y' | 'height'> {
  if (height >= LEAST_HEIGHT) return { y: y + (height - LEAST_HEIGHT) / 2, height: LEAST_HEIGHT };
  const pitch = track.height / Math.max(Math.floor(track.height / TAG.height), 1);
  return { y: Math.floor((y + height / 2) / pitch) * pitch, height: TAG.height };
}

/** The first free place along the clip, or else the nearest one before it. Only a thin clip's tag may be far from it. */
function freeBox(clip: Box, width: number, taken: readonly Box[], track: Size): Box | undefined {
  const { y, height } = bandOf(clip, track);
  const inRow = taken.filter((one) => one.y < y + height && one.y + one.height > y);
  const reach = clip.height < LEAST_HEIGHT ? track.width : START;
  const after = [0, ...inRow.map((one) => one.x + one.width + TAG.gap)]
    .filter((x) => x >= clip.x && x <= clip.x + clip.width + TAG.gap)
    .sort((a, b) => a - b);
  const before = inRow
    .map((one) => one.x - width - TAG.gap)
    .filter((x) => x + width <= clip.x && clip.x - x - width <= reach)
    .sort((a, b) => b - a);
  const x = [...after, ...before].find(
    (left) =>
      left >= 0 &&
      left + width <= track.width &&
      inRow.every((one) => one.x >= left + width || one.x + one.width <= left),
  );
  return x === undefined ? undefined : { x, y, width, height };
}
