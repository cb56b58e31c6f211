/** Finds rows for the clips, and free places for the labels of clips that are too short to hold them. */
import { FONTS, textWidth } from '../../../draw/text.ts';

/** A label's font in the style sheet, and its padding with the borders, px. */
export const WORDS = { font: { ...FONTS.strong, size: 13 }, padding: 17 } as const;
const TAG_PADDING = 8;
/** A tag is farther from any other clip than from its own, px. */
const TAG_GAP = 8;
/** The least space between two clips in a row, if the first takes no time, px. */
const GAP = 2;
const ROLE = / ?[(（][^)）]*[)）]/g;
const LATER_CLAUSES = /([,:] |[，：]).*/;

export interface TaggedClip {
  readonly index: number;
  readonly x: number;
  readonly width: number;
  readonly instant: boolean;
  /** Empty if it gets no tag. */
  readonly label: string;
}

interface ClipInRow extends TaggedClip {
  readonly row: number;
  /** The width that the clip itself has for words. */
  readonly room: number;
}

/** Its place is relative to its clip. */
export interface Tag {
  readonly text: string;
  readonly left: number;
}

/** The label, its first clause, and that without roles. A partition keeps its sides, or at least the smaller one. */
export function wordingsOf(label: string): readonly string[] {
  const clause = label.replace(LATER_CLAUSES, '');
  const sides = label.replace(/^.*?(: |：)/, '').split(' | ');
  if (sides.length > 1) return [label, sides.join(' | '), `${sides.toSorted((a, b) => a.length - b.length)[0]} | …`];
  return [label, clause, clause.replace(ROLE, '')];
}

export function fitsIn(room: number, text: string): boolean {
  return textWidth(text, WORDS.font) + WORDS.padding <= room;
}

/**
 * The row of each clip, by its index. Up to `most` rows are used to make room for the labels. There are more only if
 * the clips themselves would overlap.
 */
export function placeRows(clips: readonly TaggedClip[], width: number, most: number): ReadonlyMap<number, number> {
  const attempt = (wording: number) => {
    const ends: { clip: number; label: number }[] = [];
    const rows = new Map<number, number>();
    let isTight = false;
    for (const clip of clips.toSorted((a, b) => a.x - b.x || a.index - b.index)) {
      const { from, to } = withLabel(clip, wordingsOf(clip.label)[wording] ?? '', width);
      let row = ends.findIndex(({ label }) => label <= from + 0.5);
      if (row < 0 && ends.length >= most) {
        isTight = true;
        // The last row gives up its labels, so that the others keep theirs.
        row = ends.findLastIndex((end) => end.clip <= clip.x + 0.5);
      }
      if (row < 0) row = ends.length;
      ends[row] = { clip: clip.x + clip.width + (clip.instant ? GAP : 0), label: to };
      rows.set(clip.index, row);
    }
    return { rows, isTight };
  };
  const whole = attempt(0);
  return whole.isTight ? attempt(2).rows : whole.rows;
}

/** The part of its row that a clip takes with `text` in it, after it, or else before it. */
function withLabel({ x, width, instant, label }: TaggedClip, text: string, trackWidth: number) {
  const end = x + width;
  if (text === '') return { from: x, to: end + (instant ? GAP : 0) };
  if (!instant && wordingsOf(label).some((one) => fitsIn(Math.min(end, trackWidth) - x, one)))
    return { from: x, to: end };
  const needed = textWidth(text, WORDS.font) + (instant ? WORDS.padding : 0) + TAG_PADDING + TAG_GAP;
  return end + needed <= trackWidth ? { from: x, to: end + needed } : { from: x - needed, to: end };
}

/** By the clip's index. A tag touches its own clip, and covers no other clip or label. */
export function placeTags(clips: readonly ClipInRow[], trackWidth: number): ReadonlyMap<number, Tag> {
  const tags = new Map<number, Tag>();
  const ends: number[] = [];
  const sorted = clips.toSorted((a, b) => a.x - b.x);
  for (const [place, { index, x, width, row, room, label, instant }] of sorted.entries()) {
    const wordings = label === '' ? [] : wordingsOf(label);
    const own = wordings.find((text) => fitsIn(room, text));
    const next = sorted.find((one, later) => later > place && one.row === row)?.x ?? trackWidth;
    const fitting = (space: number) =>
      own ? undefined : wordings.find((text) => tagWidth(text) + TAG_GAP <= space + 0.5);
    const after = fitting(next - x - width);
    const before = fitting(x - (ends[row] ?? 0));
    if (after) tags.set(index, { text: after, left: width });
    else if (before) tags.set(index, { text: before, left: -tagWidth(before) });
    const beside = instant ? (own ?? after) : after;
    ends[row] = Math.max(ends[row] ?? 0, x + width + (beside ? tagWidth(beside) : 0));
  }
  return tags;
}

function tagWidth(text: string): number {
  return textWidth(text, WORDS.font) + TAG_PADDING;
}
