/** Draws the results of a band's messages: badges on the lanes, and one tally of votes. */
import { type Box, centreOf, clamp, type Point } from '../../../core/base/geometry.ts';
import { type Color, type Hue, hueNamedIn, soft } from '../../colors.ts';
import { line, rect, type Shape, text } from '../../shapes.ts';
import { fitted } from '../../text.ts';
import type { Stop } from './bands.ts';
import { badgeWidth, bold, type Column, type Grid, plain } from './layout.ts';
import { HUES } from './notes.ts';
import type { Place } from './spacing.ts';
import type { LaneTally, Story } from './story.ts';

interface Result {
  readonly box: Box;
  readonly shapes: readonly Shape[];
}

interface Words {
  readonly words: string;
  readonly isLight?: boolean;
}

/** A line of a box: words, or a sign for each vote. */
type Row = Words | Pick<LaneTally, 'votes'>;

/** In ems. */
const LINE = 1.2;
const PADDING = 0.2;
const RADIUS = 0.5;
/** A box is this much lower than its lane, so that arrows can pass between two lanes. */
const CLEARANCE = 0.7;

const MAX_ROWS = 3;
const MAX_BADGES = 2;

interface ResultOptions {
  readonly story: Story;
  readonly grid: Grid;
  readonly place: Place;
  readonly tally: LaneTally | undefined;
}

interface Colors {
  /** The moment is about this result, so its box is filled. */
  readonly isNow: boolean;
  readonly hue: Hue | undefined;
  readonly fill: Color;
  readonly ink: Color;
}

interface RowOptions extends Colors {
  readonly box: Box;
  readonly y: number;
  readonly em: number;
  readonly hasTally: boolean;
}

export function drawResults(story: Story, grid: Grid, { places, tally }: Column): readonly Result[] {
  return [...places].flatMap(
    ([stop, place]) => drawResult(stop, { story, grid, place, tally: stop === tally?.stop ? tally : undefined }) ?? [],
  );
}

function drawResult(stop: Stop, options: ResultOptions): Result | undefined {
  const { story, grid, place, tally } = options;
  const { em } = grid;
  const badges = shownBadges(stop, story);
  const rows = rowsOf(badges, options);
  if (rows.length === 0) return undefined;
  const height = (rows.length * LINE + 2 * PADDING) * em;
  const room = place.right - place.left;
  const width = tally ? room : Math.min(room, Math.max(...badges.map((one) => badgeWidth(one, story.say))) * em);
  const box = { x: place.left, y: grid.yOf(stop.process) - height / 2, width, height };
  const colors = colorsOf(stop, badges, story);
  const lines = rows.flatMap((row, index) => {
    const y = box.y + (PADDING + (index + 0.5) * LINE) * em;
    const style = { ...colors, box, y, em, hasTally: tally !== undefined };
    return 'votes' in row ? drawVotes(row, style) : drawWords(row, style);
  });
  const frame = rect(box, RADIUS * em, { fill: colors.fill, stroke: colors.hue ?? 'line', strokeWidth: 1 });
  return { box, shapes: [frame, ...lines] };
}

/** The latest badges so far whose text is not repeated, or else the last one. */
function shownBadges({ badges }: Stop, { input }: Story): Stop['badges'] {
  const past = badges.filter(({ event }) => event.id < input.world.events);
  const unique = past.filter((badge) => past.every((other) => other === badge || other.text !== badge.text));
  return unique.length > 0 ? unique.slice(-MAX_BADGES) : past.slice(-1);
}

/** The badges, below a tally or above a note if the lane is high enough. */
function rowsOf(badges: Stop['badges'], { story: { say }, grid, tally }: ResultOptions): readonly Row[] {
  const most = clamp(Math.floor((grid.pitch / grid.em - CLEARANCE) / LINE), 1, MAX_ROWS);
  const rows = badges.map((badge) => ({ words: say(badge.text) }));
  const spare = most - rows.length;
  if (spare <= 0) return rows.slice(-most);
  if (tally) return [{ words: tally.heading, isLight: true }, ...(spare > 1 ? [tally] : []), ...rows];
  const note = badges.at(-1)?.note;
  return note ? [...rows, { words: say(note), isLight: true }] : rows;
}

function colorsOf(stop: Stop, badges: Stop['badges'], { input: { moment }, subject }: Story): Colors {
  const tone = badges.at(-1)?.tone;
  const own = tone ? HUES[tone] : hueNamedIn(badges.map((badge) => badge.text).join(' '));
  const isNow = stop.process === subject && badges.length > 0 && stop.at === moment?.at;
  if (!isNow) return { isNow, hue: own, fill: own ? soft(own) : 'surface', ink: own ?? 'ink' };
  const hue = own ?? HUES[moment?.weight === 'harm' ? 'fault' : 'now'];
  return { isNow, hue, fill: hue, ink: 'surface' };
}

function drawVotes({ votes }: Pick<LaneTally, 'votes'>, { box, y, em, isNow, ink }: RowOptions): readonly Shape[] {
  return votes.flatMap((counts, index) => {
    const x = box.x + ((index + 1) * box.width) / (votes.length + 1);
    return drawSign(counts, { x, y }, em, counts === false && !isNow ? 'fault' : ink);
  });
}

function drawWords({ words, isLight }: Words, { box, y, em, hue, ink, hasTally }: RowOptions): Shape {
  const font = hue && !isLight ? bold(em) : plain(em);
  const onPlainBox = isLight && !hasTally ? 'muted' : (hueNamedIn(words) ?? ink);
  return text(fitted(words, font, box.width), { x: centreOf(box).x, y }, font, hue ? ink : onPlainBox, 'middle');
}

/** A tick, a cross or a dash. */
function drawSign(counts: boolean | undefined, { x, y }: Point, em: number, stroke: Color): readonly Shape[] {
  const at = (dx: number, dy: number) => ({ x: x + 0.3 * em * dx, y: y + 0.3 * em * dy });
  const through = (...points: Point[]) => line(points, { stroke, strokeWidth: em / 8 });
  if (counts === undefined) return [through(at(-0.8, 0), at(0.8, 0))];
  return counts
    ? [through(at(-1, 0.1), at(-0.3, 0.9), at(1.1, -1))]
    : [through(at(-1, -1), at(1, 1)), through(at(-1, 1), at(1, -1))];
}
