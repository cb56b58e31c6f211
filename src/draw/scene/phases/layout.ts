/** Places lanes and bands. If not all bands fit, those around the current moment are shown. */

import { sum } from 'd3';
import { type Box, clamp, type Size } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Badge } from '../../../core/scene/phases.ts';
import { type Font, textFloor, textWidth, wordsOf } from '../../text.ts';
import type { Band, Stop } from './bands.ts';
import { BRIEF_BANDS } from './essentials.ts';
import { type Place, spaceStops } from './spacing.ts';
import { countingStop, type LaneTally, type Story, tallyIn, titleOf } from './story.ts';
import { foldedInto, mostBands, windowOf } from './window.ts';

export interface Grid {
  readonly size: Size;
  /** The base font size, px. All other lengths scale with it. */
  readonly em: number;
  /** The font size of the names. Like the lane positions, it does not depend on the bands. */
  readonly nameEm: number;
  /** The right edge of the names, and the bottom edge of the headings. */
  readonly left: number;
  readonly top: number;
  readonly pitch: number;
  readonly columns: readonly Column[];
  yOf(process: ProcessId): number;
  /** The height of a lane: `pitch`, or less if several clients share their space. */
  heightOf(process: ProcessId): number;
  /** The position of a stop, or undefined if its band is not shown. */
  placeOf(stop: Stop): Place | undefined;
}

export interface Column {
  readonly index: number;
  readonly box: Box;
  /** The minimum width of an arrow. */
  readonly way: number;
  readonly places: ReadonlyMap<Stop, Place>;
  readonly tally: LaneTally | undefined;
  /** The earlier bands that this column repeats. They are collapsed into it. */
  readonly folded: readonly number[];
}

/** Widths in ems. */
interface BandSize {
  readonly index: number;
  readonly width: number;
  readonly way: number;
  readonly stops: readonly Stop[];
  widthAt(stop: Stop): number;
}

const LARGEST_TEXT = 19;
const GAP = 4;
/** Below this picture width, arrows are drawn steeper, px. */
const NARROW = 500;
/** The most extra width that a band gets at the start of a long run, in ems. */
const MAX_SPARE = 14;
/** In a brief story, the room after an arrival with a note, in ems. */
const NOTE_ROOM = 5;
/** The least height of a lane with a name and a role, and of the headings, in ems. */
export const LANE = 2.6;
const HEADINGS = 4.9;
const PARTS = 2;

export function headingsHeight({ hasParts, reader, input }: Story): number {
  return HEADINGS + (hasParts || (reader.hasParts && !input.standsAlone) ? PARTS : 0);
}

export function plain(size: number): Font {
  return { family: 'words', size, weight: 500 };
}

export function bold(size: number): Font {
  return { family: 'words', size, weight: 650 };
}

export function ems(text: string, font: typeof bold = bold): number {
  return textWidth(text, font(100)) / 100;
}

/** Lane dimensions that stay the same when the scenario is edited. */
export interface LaneRoom {
  /** The width of the lanes' names, in ems. */
  readonly names: number;
  /** The number of lane heights that all clients share. If undefined, each client has a full lane. */
  readonly clientLanes?: number | undefined;
}

/** The height of each lane, as a share of the pitch. */
export function laneShares({ lanes, input, isBrief }: Story, { clientLanes }: LaneRoom): readonly number[] {
  const clients = lanes.filter((id) => input.run.scenario.clients.includes(id));
  const share = clientLanes && !isBrief && input.only === undefined ? clientLanes / clients.length : 1;
  return lanes.map((id) => (clients.includes(id) ? share : 1));
}

export function gridOf(story: Story, size: Size, laneRoom: LaneRoom): Grid {
  const { lanes, whole } = story;
  const shares = laneShares(story, laneRoom);
  const count = Math.round(sum(shares));
  const floor = textFloor(size);
  const largest = clamp(
    size.height / (headingsHeight(story) + (story.input.standsAlone ? 1.2 : 1.5) * LANE * count),
    floor,
    Math.min(LARGEST_TEXT, floor + size.width / 160),
  );
  const least = clamp(size.width / 76, floor, largest);
  const nameEm = clamp(size.width / 62, floor, largest);
  const left = Math.min(laneRoom.names * nameEm, 0.4 * size.width);
  // Widths depend on neither the playhead nor the sentence, so that the columns stay in place.
  const timeless = { ...story, subject: undefined, stops: whole.flatMap(({ stops }) => stops) };
  const measure = (band: Band, hasTally = true) =>
    measureBand(story, band, hasTally ? tallyIn(timeless, whole, band.index) : undefined, size.width < NARROW);
  const told = whole.slice(firstBand(story));
  const most = mostBands(story);
  const all = told.length <= most ? told.map((band) => measure(band)) : [];
  const fitting = (size.width - left) / widthOf(all);
  const showsAll = told.length <= most && fitting >= least;
  const isSparse = lanes.length <= 2 || story.isBrief || most === BRIEF_BANDS;
  const em = clamp(showsAll ? fitting : size.width / (isSparse ? 54 : 68), least, largest);
  const room = (size.width - left) / em;
  const hasTally = (index: number) => [...story.wanted, ...story.context].includes(index);
  const measured = (band: Band) => measure(band, hasTally(band.index));
  const needs = showsAll ? all : windowOf(story, room, measured);
  const spare = Math.min(
    (room - widthOf(needs)) / needs.length,
    showsAll || needs.length >= BRIEF_BANDS - 1 ? room : MAX_SPARE,
  );
  const shown = needs.map(({ index }) => index);
  let x = left;
  const y = story.hasParts ? PARTS * em : 0;
  const columns = needs.map((need): Column => {
    const { index, width } = need;
    const box = { x, y, width: (width + spare) * em - GAP, height: size.height - y };
    x += box.width + GAP;
    return {
      index,
      box,
      ...stretched(need, box, em),
      folded: showsAll ? [] : foldedInto(story, index, shown),
      tally: showsAll || hasTally(index) ? shownTally(story, index) : undefined,
    };
  });
  const top = headingsHeight(story) * (story.input.standsAlone ? em : largest);
  const pitch = (size.height - top) / Math.max(1, count);
  const placeOf = (stop: Stop) => columns.find(({ index }) => index === stop.band)?.places.get(stop);
  const heightOf = (id: ProcessId) => pitch * (shares[lanes.indexOf(id)] ?? 1);
  const yOf = (id: ProcessId) =>
    lanes.includes(id) ? top + pitch * sum(shares.slice(0, lanes.indexOf(id))) + heightOf(id) / 2 : top - pitch / 2;
  return { size, em, nameEm, left, top, pitch, columns, placeOf, yOf, heightOf };
}

/**
 * The first band to show. A brief story skips early bands, but never its focus, a crash or a pause. It does not skip
 * just one band, because that is not worth marking the left edge as cut off.
 */
function firstBand({ isBrief, whole, wanted, context, stops }: Story): number {
  if (!isBrief) return 0;
  const faults = stops.filter(({ kind }) => kind === 'status').map(({ band }) => band);
  const first = Math.min(whole.length - BRIEF_BANDS, ...wanted, ...context, ...faults);
  return first > 1 ? first : 0;
}

/**
 * Uses spare width to widen the arrows, and centres the stops in what remains. If the box is too narrow, everything
 * shrinks.
 */
function stretched({ stops, widthAt, way: least }: BandSize, box: Box, em: number): Pick<Column, 'way' | 'places'> {
  const room = (box.width + GAP) / em;
  let way = least;
  for (let step = room / 2; step > 0.1; step /= 2)
    if (spaceStops(stops, widthAt, way + step).width <= room) way += step;
  const { places, width } = spaceStops(stops, widthAt, way);
  const unit = em * Math.min(1, room / width);
  const px = (x: number) => box.x + (box.width - width * unit) / 2 + x * unit;
  return {
    way: way * unit,
    places: new Map(
      [...places].map(([stop, { x, left, right }]) => [stop, { x: px(x), left: px(left), right: px(right) }]),
    ),
  };
}

/** If a band has several receivers, only the acting process shows a tally, once its first message has arrived. */
function shownTally(story: Story, index: number): LaneTally | undefined {
  const tally = story.input.hidesNotes ? undefined : tallyIn(story, story.bands, index);
  const { arrows = [] } = story.bands[index] ?? {};
  const own = arrows.filter(({ to }) => to === tally?.process);
  const isCounting =
    story.wanted.includes(index) && tally?.process === story.subject && own.some(({ ends }) => ends.length > 0);
  return (own.length === arrows.length && own.some(({ ends }) => ends.length > 0)) || isCounting ? tally : undefined;
}

function measureBand(story: Story, band: Band, tally: LaneTally | undefined, isNarrow: boolean): BandSize {
  const { say, hasParts, isBrief, notes } = story;
  const { index, arrows, stops } = band;
  const widths = new Map(
    stops.map((stop) => {
      const counting =
        tally && stop === countingStop(band, stop.process)
          ? Math.max(ems(tally.heading, plain), tally.votes.length) + 1
          : 0;
      const noted = isBrief && stop.kind === 'arrival' && notes.some((note) => note.stop === stop) ? NOTE_ROOM : 0;
      if (counting === 0 && stop.badges.length === 0) return [stop, noted];
      return [stop, Math.max(counting, ...stop.badges.map((badge) => badgeWidth(badge, say)))];
    }),
  );
  const widthAt = (stop: Stop) => widths.get(stop) ?? 0;
  const says = [...new Set(arrows.map((arrow) => arrow.says))].map((text) => `“${say(text)}”`);
  // A single quoted message may wrap onto two lines.
  const words = Math.max(0, ...says.map((text) => (says.length > 1 ? ems(text, plain) : twoLinesWidth(text))));
  const heading = Math.max(1.1 * ems(titleOf(story, band)) + (arrows.length > 0 && !hasParts ? 2.8 : 1.2), words + 0.9);
  const way = isNarrow ? 1.8 : arrows.length > 6 ? 4 : 2.6;
  return { index, way, stops, widthAt, width: Math.max(heading, spaceStops(stops, widthAt, way).width) };
}

export function badgeWidth({ text, note = '' }: Badge, say: Story['say']): number {
  return Math.max(ems(say(text)), ems(say(note), plain)) + 0.9;
}

function twoLinesWidth(text: string): number {
  const words = wordsOf(text);
  const width = (from: number, to?: number) => ems(words.slice(from, to).join('').trim(), plain);
  return Math.min(...words.map((_, cut) => Math.max(width(0, cut), width(cut))));
}

function widthOf(needs: readonly BandSize[]): number {
  return needs.reduce((sum, { width }) => sum + width, 0);
}

/** The left edge of the first band that is shown after this one. */
export function edgeAfter({ columns, size }: Grid, band: number): number {
  return (columns.find(({ index }) => index > band)?.box.x ?? size.width - GAP) - GAP / 2;
}
