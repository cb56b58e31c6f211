/** The lanes with their names, and the faults that interrupt or separate them. */

import * as strings from '#strings/scene.ts';
import { type Box, between, boxAt, centreOf, type Point } from '../../../core/base/geometry.ts';
import { own } from '../../../core/base/own.ts';
import { abridged } from '../../../core/base/words.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { withNames } from '../../../story/names.ts';
import { circle, line, type Shape, text } from '../../shapes.ts';
import { fitted } from '../../text.ts';
import { horizontal, vertical } from '../../track.ts';
import { drawCross } from '../elements/arrow.ts';
import type { DrawnCard } from '../elements/card.ts';
import { emphasisOf, withEmphasis } from '../elements/emphasis.ts';
import type { Occupied } from '../elements/labels.ts';
import { type CardContent, type Content, statusOf } from '../input/content.ts';
import { type Partition, separates } from '../input/partitions.ts';
import { HEALED, healedPairs } from '../overlays/with-links.ts';
import type { Picture } from '../picture.ts';
import { handlesOf } from './fault-handles.ts';
import { bold, edgeAfter, ems, type Grid, LANE, plain } from './layout.ts';
import { around, drawWords } from './notes.ts';
import type { Story } from './story.ts';

/** In ems. */
export function namesWidth(content: Content): number {
  const widths = content.cards.flatMap((card) => [1.1 * ems(card.name), ems(roleOf(card, content, 0))]);
  return Math.max(ems(strings.crashed), ...widths) + 1;
}

/** `room` is in ems. */
function roleOf({ id, fault, role }: CardContent, { scene, named }: Content, room: number): string {
  const words = withNames(named, abridged(own(scene.phases?.roles ?? {}, id) ?? role));
  return statusOf({ role: words, fault }, (both) => ems(both) <= room);
}

export function drawNames(
  { input, lanes, subject }: Story,
  { nameEm, left, pitch, yOf, heightOf }: Grid,
): readonly DrawnCard[] {
  const cards = lanes.flatMap((id) => input.content.cards.filter((card) => card.id === id));
  return cards.map((content) => {
    const height = heightOf(content.id);
    const em = Math.min(nameEm, height / 1.3);
    // A shared lane may have room for one line only.
    const role = height < Math.min(pitch, LANE * em) ? '' : roleOf(content, input.content, (left - 7) / em);
    const y = yOf(content.id);
    const box = boxAt({ x: left / 2 - 1, y }, { width: left - 4, height: Math.min(height - 1, 3.2 * em) });
    const isBad = content.fault !== undefined || content.hue === 'fault';
    const color = subject === content.id ? 'accent' : 'ink';
    const font = bold(1.1 * em);
    const shapes = [
      text(fitted(content.name, font, left - 7), { x: 4, y: role === '' ? y : y - 0.6 * em }, font, color),
      text(
        fitted(role, bold(em), left - 7),
        { x: 4, y: y + 0.65 * em },
        (isBad ? bold : plain)(em),
        isBad ? 'fault' : 'muted',
      ),
    ];
    return {
      content,
      box,
      radius: 6,
      shapes: withEmphasis(shapes, emphasisOf(content, input)),
      timer: undefined,
      rows: [],
    };
  });
}

/** Processes without a lane are named in a row below the bands, so that they can still be pressed. */
export function drawFooter(others: readonly CardContent[], row: Box, em: number): Pick<Picture, 'cards' | 'labels'> {
  if (others.length === 0) return { cards: [], labels: [] };
  const label = text(strings.notDrawn, { x: 4, y: centreOf(row).y }, plain(em), 'muted');
  const left = label.box.width + 10;
  const width = Math.min(
    (row.width - left) / others.length,
    (Math.max(...others.map(({ name }) => ems(name))) + 1.5) * em,
  );
  const cards = others.map((content, place) => {
    const box = { ...row, x: left + place * width, width: width - 2 };
    const name = text(
      fitted(content.name, plain(em), box.width),
      centreOf(box),
      plain(em),
      content.fault ? 'fault' : 'muted',
      'middle',
    );
    return { content, box, radius: 6, shapes: [name], timer: undefined, rows: [] };
  });
  return { cards, labels: [label] };
}

export interface Drawn extends Pick<Picture, 'handles'> {
  readonly ground: readonly Shape[];
  readonly labels: readonly Shape[];
}

/** A lane is dashed while its process is crashed or paused. */
export function drawLane(story: Story, grid: Grid, process: ProcessId, occupied: Occupied): Drawn {
  const { run, world } = story.input;
  const { trace } = run;
  const lane = trace.lanes.indexOf(process);
  const y = grid.yOf(process);
  const changes = story.stops
    .filter((stop) => stop.process === process && stop.kind === 'status')
    .map((stop) => ({ stop, kind: trace.kind(stop.event), x: grid.placeOf(stop)?.x ?? edgeAfter(grid, stop.band) }));
  const isSubject = story.subject === process;
  const up = { stroke: isSubject ? 'accent' : 'muted', strokeWidth: isSubject ? 2 : 1.2, opacity: 0.45 } as const;
  const down = { stroke: 'fault', strokeWidth: 1.4, dash: '3 6', opacity: 0.7 } as const;
  const ground = [{ x: grid.left }, ...changes].map(({ x }, index) => {
    const next = changes[index];
    // A crash can end a pause.
    const hasStopped = changes[index - 1]?.kind === 'pause' || next?.kind === 'restart' || next?.kind === 'resume';
    const isDown = next ? hasStopped : world.processes[lane]?.status !== 'up';
    return line(horizontal(y, x, next?.x ?? grid.size.width - 4), isDown ? down : up);
  });
  const symbols = changes
    .filter(({ x }) => x >= grid.left)
    .map(({ stop, kind, x }) => {
      const word = story.notes.some((note) => note.stop === stop) ? undefined : statusWord(trace, stop.event);
      const label = word === undefined ? [] : drawWords(word, around({ x, y }, word, grid), grid, occupied);
      const sign =
        kind === 'crash'
          ? drawCross({ x, y }, 0.55 * grid.em)
          : circle({ x, y }, 0.3 * grid.em, { fill: 'surface', stroke: 'fault', strokeWidth: 2 });
      const symbol = boxAt({ x, y }, { width: grid.em, height: grid.em });
      const boxes = [symbol, ...label.flatMap((shape) => ('box' in shape ? [shape.box] : []))];
      return {
        shapes: [sign, ...label],
        handles: handlesOf(story, stop.event, boxes, (id) =>
          id === stop.event ? x : xBefore(story, grid, id, process),
        ),
      };
    });
  return {
    ground,
    labels: symbols.flatMap(({ shapes }) => shapes),
    handles: symbols.flatMap(({ handles }) => handles),
  };
}

function statusWord(trace: Trace, event: EventId): string | undefined {
  if (trace.kind(event) === 'restart') return trace.word(event) === 'wiped' ? strings.lostDisk : strings.restarted;
  return own({ crash: strings.crashed, pause: strings.paused }, trace.kind(event));
}

/** A partition is a line between neighbouring lanes of different groups. */
export function drawPartitions(story: Story, grid: Grid, occupied: Occupied): readonly Drawn[] {
  const { run, world, content } = story.input;
  const xAt = (at: number) => (at > world.at ? grid.size.width - 4 : xBefore(story, grid, run.trace.countAt(at - 1)));
  return run.scenario.faults.flatMap((fault) => {
    if (fault.kind !== 'partition' || fault.at > world.at) return [];
    const from = xAt(fault.at);
    const to = xAt(fault.until ?? Number.POSITIVE_INFINITY);
    const free = story.lanes.filter((id) => !fault.groups.flat().includes(id)).join(', ');
    const words = free ? strings.exceptFor(strings.partition, withNames(content.named, free)) : strings.partition;
    return (from < to ? lanesBelowWalls(fault, story.lanes) : [])
      .map((id) => grid.yOf(id) - grid.heightOf(id) / 2)
      .map((y, index) => drawBarrier(horizontal(y, from, to), index === 0 ? words : '', grid, occupied));
  });
}

export function lanesBelowWalls(partition: Partition, lanes: readonly ProcessId[]): readonly ProcessId[] {
  return lanes
    .filter((id) => partition.groups.flat().includes(id))
    .filter((id, index, all) => separates(partition, id, all[index - 1] ?? id));
}

/** A link that is cut at this moment, or works again, is a line between its two lanes. Afterwards its messages show it. */
export function drawCuts(story: Story, grid: Grid, occupied: Occupied): readonly Drawn[] {
  const { run, moment, about } = story.input;
  return about.faults.flatMap(({ fault, phase }) => {
    const isHealed = healedPairs(story.input, fault).length > 0;
    if (fault.kind !== 'cut' || moment === undefined || (phase !== 'begins' && !isHealed)) return [];
    const { from, to } = fault;
    if (!story.lanes.includes(from) || !story.lanes.includes(to)) return [];
    const x = xBefore(story, grid, run.trace.countAt(moment.at - 1)) + (moment.at === 0 ? 2.5 * grid.em : 0);
    const ends = vertical(x, grid.yOf(from), grid.yOf(to));
    if (!isHealed) return drawBarrier(ends, strings.cut, grid, occupied);
    const places = around(between(...ends, 0.5), strings.worksAgain, grid);
    return {
      ground: [line(ends, HEALED)],
      labels: drawWords(strings.worksAgain, places, grid, occupied, HEALED.stroke),
    };
  });
}

function drawBarrier(ends: readonly [Point, Point], words: string, grid: Grid, occupied: Occupied): Drawn {
  const places = [0.1, 0.3, 0.5, 0.7, 0.9, 0.2, 0.4, 0.6, 0.8].map((share) => between(...ends, share));
  return {
    ground: [line(ends, { stroke: 'fault', strokeWidth: 2, dash: '9 7' })],
    labels: words === '' ? [] : drawWords(words, places, grid, occupied),
  };
}

/** Right of all that happened before the event, and of the badges of `process`. */
export function xBefore({ whole }: Story, grid: Grid, event: EventId, process?: ProcessId): number {
  const { index = -1 } = whole.findLast(({ first }) => first < event) ?? {};
  const column = grid.columns.find((one) => one.index === index);
  if (column === undefined) return Math.max(grid.left, edgeAfter(grid, index));
  const earlier = [...column.places].filter(([stop]) => stop.event < event && stop.kind !== 'status');
  return (
    Math.max(column.box.x, ...earlier.map(([stop, { x, right }]) => (stop.process === process ? right : x))) +
    0.4 * grid.em
  );
}
