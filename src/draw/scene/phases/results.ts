/** Draws the results of a band's messages: badges on the lanes, and one tally of votes. */
import { type Box, centreOf, clamp, overlaps, type Point } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { type Color, type Hue, soft } from '../../colors.ts';
import { line, rect, type Shape, text } from '../../shapes.ts';
import { fitted } from '../../text.ts';
import type { Band } from './bands.ts';
import { badgeWidth, bold, type Column, type Grid, plain } from './layout.ts';
import type { LaneTally, Story } from './story.ts';

interface Result {
  readonly box: Box;
  readonly shapes: readonly Shape[];
}

const HUES = { settled: 'role-leading', fault: 'fault' } as const;
/** The line height in ems. */
const LINE = 1.2;

export function drawResults(story: Story, grid: Grid, column: Column): readonly Result[] {
  const { tally } = column;
  const badgesOf = (id: ProcessId) =>
    (story.bands[column.index]?.badges ?? [])
      .filter(({ event }) => event.process === id)
      .slice(grid.pitch > 3.2 * grid.em ? -2 : -1);
  const draw = (id: ProcessId, votes?: LaneTally, isBrief = false) =>
    drawResult(story, grid, column, { process: id, badges: badgesOf(id), tally: votes, isBrief });
  const acting = story.lanes.filter((id) => badgesOf(id).length > 0);
  const others = acting.filter((id) => id !== tally?.process).map((id) => draw(id));
  if (tally === undefined) return others;
  const fits = ({ box }: Result) =>
    box.height < grid.size.height - grid.top && !others.some((one) => overlaps(one.box, box));
  const full = draw(tally.process, tally);
  const shown = fits(full) ? full : draw(tally.process, tally, true);
  return [...others.filter(({ box }) => !overlaps(box, shown.box)), shown];
}

interface Lines {
  readonly process: ProcessId;
  readonly badges: Band['badges'];
  readonly tally: LaneTally | undefined;
  /** Shows the votes as a row of icons without names. */
  readonly isBrief: boolean;
}

function drawResult(
  { still, say, subject }: Story,
  grid: Grid,
  column: Column,
  { process, badges, tally, isBrief }: Lines,
): Result {
  const { em } = grid;
  const rows = tally === undefined ? 0 : 1 + (isBrief ? 1 : tally.votes.length);
  const rule = rows > 0 && badges.length > 0 && !isBrief ? 0.4 : 0;
  const padding = rows > 0 && !isBrief ? 0.35 : 0.2;
  const note = badges.length === 1 ? badges[0]?.note : undefined;
  const height = ((rows + badges.length + (note ? 1 : 0)) * LINE + rule + 2 * padding) * em;
  const room = column.box.x + column.box.width - column.end - 0.3 * em;
  const width = tally ? room : Math.min(room, Math.max(...badges.map((one) => badgeWidth(one, say))) * em);
  const x = column.end + (column.end < column.start ? (room - width) / 2 : 0);
  const box = { x, y: clamp(grid.yOf(process) - height / 2, grid.top, grid.size.height - height - 2), width, height };

  const isNow = process === subject && badges.some(({ event }) => event.at === still.moment?.at);
  const tone = isNow && still.moment?.weight === 'harm' ? 'fault' : badges.at(-1)?.tone;
  const font = isNow || tally || tone ? bold(em) : plain(em);
  const hue: Hue | undefined = tone ? HUES[tone] : isNow || tally ? 'accent' : undefined;
  const ink: Color = isNow ? 'surface' : (hue ?? 'ink');
  const yOf = (row: number) => box.y + (padding + (row + 0.5) * LINE) * em;
  const centred = (words: string, y: number) =>
    text(fitted(words, bold(em), width), { x: centreOf(box).x, y }, font, ink, 'middle');
  const votes = (tally?.votes ?? []).flatMap(({ text: words, counts }, row, { length }) => {
    const color: Color = isNow ? ink : counts ? 'ink' : counts === false ? 'fault' : 'muted';
    if (isBrief) return drawSign(counts, { x: x + ((row + 1) * width) / (length + 1), y: yOf(1) }, em, color);
    const y = yOf(row + 1);
    const name = text(fitted(words, plain(em), width - 1.7 * em), { x: x + 1.7 * em, y }, plain(em), color);
    return [...drawSign(counts, { x: x + 0.9 * em, y }, em, color), name];
  });
  const y = yOf(rows - 0.5) + (rule * em) / 2;
  const shapes = [
    rect(box, 0.5 * em, {
      fill: isNow ? hue : tone ? soft(HUES[tone]) : 'surface',
      stroke: tally || isNow ? hue : tone ? undefined : 'line',
      strokeWidth: tally ? 1.5 : 1,
    }),
    ...(tally ? [centred(tally.heading, yOf(0)), ...votes] : []),
    ...(rule > 0
      ? [
          line(
            [
              { x: x + 8, y },
              { x: x + width - 8, y },
            ],
            { stroke: ink, strokeWidth: 1, opacity: 0.4 },
          ),
        ]
      : []),
    ...badges.map((badge, row) => centred(say(badge.text), yOf(rows + row) + rule * em)),
    ...(note ? [text(note, { x: centreOf(box).x, y: yOf(rows + 1) }, plain(em), isNow ? ink : 'muted', 'middle')] : []),
  ];
  return { box, shapes };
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
