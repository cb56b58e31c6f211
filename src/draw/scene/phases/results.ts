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

/** A line of a box: words, or a sign for each vote. */
type Row = { readonly words: string; readonly isLight?: boolean } | Pick<LaneTally, 'votes'>;

/** In ems. */
const LINE = 1.2;
const PADDING = 0.2;

export function drawResults(story: Story, grid: Grid, { places, tally }: Column): readonly Result[] {
  return [...places].flatMap(
    ([stop, place]) => drawResult(story, grid, stop, place, stop === tally?.stop ? tally : undefined) ?? [],
  );
}

/** A box is lower than its lane, so that arrows can pass between two lanes. */
function drawResult(
  { input, say, subject }: Story,
  grid: Grid,
  stop: Stop,
  place: Place,
  tally: LaneTally | undefined,
): Result | undefined {
  const { em } = grid;
  const most = clamp(Math.floor((grid.pitch / em - 0.7) / LINE), 1, 3);
  const past = stop.badges.filter(({ event }) => event.id < input.world.events);
  const unique = past.filter((badge) => past.every((other) => other === badge || other.text !== badge.text));
  const badges = unique.length > 0 ? unique.slice(-2) : past.slice(-1);
  const { note, tone } = badges.at(-1) ?? {};
  const rows: readonly Row[] = [
    ...(tally ? [{ words: tally.heading, isLight: true }] : []),
    ...(tally && most >= 2 + badges.length ? [tally] : []),
    ...badges.map((badge) => ({ words: say(badge.text) })),
    ...(note && !tally && most > badges.length ? [{ words: say(note), isLight: true }] : []),
  ].slice(-most);
  if (rows.length === 0) return undefined;
  const height = (rows.length * LINE + 2 * PADDING) * em;
  const room = place.right - place.left;
  const width = tally ? room : Math.min(room, Math.max(...badges.map((one) => badgeWidth(one, say))) * em);
  const box = { x: place.left, y: grid.yOf(stop.process) - height / 2, width, height };

  const isNow = stop.process === subject && past.length > 0 && stop.at === input.moment?.at;
  const own: Hue | undefined = tone ? HUES[tone] : hueNamedIn(badges.map((badge) => badge.text).join(' '));
  const hue = own ?? (isNow ? HUES[input.moment?.weight === 'harm' ? 'fault' : 'now'] : undefined);
  const ink: Color = isNow ? 'surface' : (hue ?? 'ink');
  const lines = rows.flatMap((row, index) => {
    const y = box.y + (PADDING + (index + 0.5) * LINE) * em;
    if ('votes' in row)
      return row.votes.flatMap((counts, vote, { length }) =>
        drawSign(
          counts,
          { x: box.x + ((vote + 1) * width) / (length + 1), y },
          em,
          counts === false && !isNow ? 'fault' : ink,
        ),
      );
    const font = hue && !row.isLight ? bold(em) : plain(em);
    return text(
      fitted(row.words, font, width),
      { x: centreOf(box).x, y },
      font,
      hue ? ink : row.isLight && !tally ? 'muted' : (hueNamedIn(row.words) ?? ink),
      'middle',
    );
  });
  const paint = { fill: isNow ? hue : own ? soft(own) : 'surface', stroke: hue ?? 'line', strokeWidth: 1 } as const;
  return { box, shapes: [rect(box, 0.5 * em, paint), ...lines] };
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
