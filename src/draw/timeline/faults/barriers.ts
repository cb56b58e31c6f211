/** Partitions and link faults on the timeline: a fence around lanes, or a strip between two. */

import { group, range } from 'd3';
import { exceptFor, partition } from '#strings/scene.ts';
import * as strings from '#strings/timeline-labels.ts';
import { boundsOf } from '../../../core/base/geometry.ts';
import type { Fault, TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { LastingFault } from '../../../story/faults/fault-kinds.ts';
import type { FaultLabel } from '../../../story/faults/fault-label.ts';
import { isClear, isFree, type Occupied } from '../../scene/elements/labels.ts';
import { withoutOverlaps } from '../../scene/input/partition-overlaps.ts';
import { separates } from '../../scene/input/partitions.ts';
import { type Paint, rect, type Shape, text } from '../../shapes.ts';
import { textWidth } from '../../text.ts';
import { extentOf, type Plane } from '../axes/plane.ts';
import { smallFont } from '../axes/rows.ts';
import { firstFrom, timedEvent } from '../messages/endings.ts';
import { isDividing, MAX_BARRIERS, wallOf } from './walls.ts';

export interface Barrier {
  readonly shapes: readonly Shape[];
  /** The line on which its words stand. */
  readonly x: number;
  readonly width: number;
  readonly ys: readonly number[];
  readonly wordings: readonly string[];
}

interface BarrierInput extends Plane {
  readonly faults: readonly Fault[];
}

/** The height of a link's symbol, px. */
const STRIP = 5;
const FENCE: Paint = { stroke: 'fault', strokeWidth: 1.5, dash: '6 5' };
const TINT: Paint = { fill: 'fault', opacity: 0.05 };
const STRIP_TINT: Paint = { ...TINT, opacity: 0.2 };
const STRIP_RADIUS = 3;
const FENCE_RADIUS = 6;
/** How far inside a fence its words stand, in ems. */
const WORD_INSET = 0.6;

type Division = Extract<Fault, { kind: 'partition' | 'isolate' }>;
type LinkFault = Extract<Fault, { kind: 'cut' | 'degrade' }>;

interface Naming {
  readonly label: string;
  /** Replaces the ids in a text with names. */
  named(ids: string): string;
}

/** The lanes from top to bottom, with the sides of the first partition together, so that one wall can separate them. */
export function laneSides(
  { lanes }: Trace,
  faults: readonly Fault[],
  protocol: Pick<ProtocolDefinition, 'logicalClock' | 'cut'>,
): readonly (readonly number[])[] {
  // The counters of a vector and the steps of a cut are in the order of the lanes.
  const sides =
    protocol.logicalClock || protocol.cut ? [] : (faults.find((one) => one.kind === 'partition')?.groups ?? []);
  return [
    ...group(range(lanes.length), (lane) => sides.findIndex((side) => side.includes(lanes[lane] ?? ''))).values(),
  ];
}

export function isBarrier(fault: Fault): fault is Division | LinkFault {
  if (fault.kind === 'cut' || fault.kind === 'degrade') return fault.from !== '*' || fault.to !== '*';
  return isDividing(fault);
}

export function barriersOf(input: BarrierInput, labelOf: FaultLabel, named = (ids: string) => ids): readonly Barrier[] {
  const shown = barriersInView(input, input.faults);
  if (shown.length > MAX_BARRIERS) return [];
  return barriersInView(input, withoutOverlaps(shown)).map((fault) => {
    const label = named(labelOf(fault));
    return isDividing(fault) ? drawFence(input, fault, { label, named }) : drawStrip(input, fault, label);
  });
}

function barriersInView(plane: Plane, faults: readonly Fault[]): readonly (Division | LinkFault)[] {
  return faults.filter(isBarrier).filter((fault) => extentOfFault(plane, fault).width > 0);
}

function extentOfFault(plane: Plane, { at, until }: LastingFault): Pick<Barrier, 'x' | 'width'> {
  return extentOf(plane, { from: at, to: until ?? Infinity });
}

/** A frame around each group of adjacent lanes, on every side but the first. */
function drawFence(plane: Plane, fault: Division, naming: Naming): Barrier {
  const { trace, rows } = plane;
  const { x, width } = extentOfFault(plane, fault);
  const sides = wallOf(trace, fault).sides.map((side) => rows.ordered.filter(({ lane }) => side.includes(lane)));
  const boxes = (sides.some(({ length }) => length === rows.ordered.length) ? [] : sides.slice(1))
    .flatMap((side) => [...group(side, (row, index) => rows.ordered.indexOf(row) - index).values()])
    .map((adjacent) => boundsOf(adjacent.map(({ top, height }) => ({ x, y: top + 1, width, height: height - 2 }))));
  const shapes = boxes.flatMap((box) => [rect(box, FENCE_RADIUS, TINT), rect(box, FENCE_RADIUS, FENCE)]);
  const ys = [WORD_INSET * rows.wordSize, 0].flatMap((inset) =>
    boxes.flatMap(({ y, height }) => [y + height - inset, y + inset]),
  );
  const names = fenceNames(plane, fault, { ...naming, frames: boxes.length });
  return { x, width, ys, shapes, wordings: withLossCount(plane, fault, names) };
}

/** The most exact name first. A single frame shows the sides of a partition, so its name need not list them. */
function fenceNames(
  { trace, rows }: Plane,
  fault: Division,
  { label, named, frames }: Naming & { readonly frames: number },
): readonly string[] {
  if (fault.kind === 'isolate') return [label];
  const free = rows.ordered
    .map(({ lane }) => trace.lanes[lane] ?? '')
    .filter((id) => !fault.groups.flat().includes(id));
  const names = frames === 1 ? [partition] : [label, partition];
  return free.length > 0 ? [...names.map((name) => exceptFor(name, named(free.join(', ')))), ...names] : names;
}

/** The strip lies beside the less busy end, towards the other, where the fewest arrows of other links cross it. */
function drawStrip(plane: Plane, fault: LinkFault, label: string): Barrier {
  const { trace, rows } = plane;
  const { x, width } = extentOfFault(plane, fault);
  const [near, far] = rows.ordered
    .filter(({ lane }) => [fault.from, fault.to].includes(trace.lanes[lane] ?? ''))
    .sort((a, b) => trace.tickCount(a.lane) - trace.tickCount(b.lane));
  const { y = 0, height = 0 } = near ?? {};
  const middle = far && far.y > y ? y + height / 2 : y - height / 2;
  const shapes = [rect({ x, y: middle - STRIP / 2, width, height: STRIP }, STRIP_RADIUS, STRIP_TINT)];
  return { x, width, ys: [middle], shapes, wordings: fault.kind === 'cut' ? [label, strings.linkCut] : [label] };
}

/** Each name with the number of lost messages, and then without. A message counts once, however many copies are lost. */
function withLossCount({ trace, reached }: Plane, fault: Division, names: readonly string[]): readonly string[] {
  const lost = new Set(lossesAt(trace, fault, reached).map((id) => timedEvent(trace, id))).size;
  return lost > 0 ? names.flatMap((name) => [strings.lostThere(name, lost), name]) : names;
}

export function drawBarrierWords(
  { rows }: Plane,
  { x, width, ys, wordings }: Barrier,
  taken: Occupied,
): readonly Shape[] {
  const font = smallFont(rows);
  const places = wordings.flatMap((words) => {
    const lefts = range(x + 6, x + width - textWidth(words, font), font.size);
    // The shortest wording may be longer than its fault.
    if (words === wordings.at(-1)) lefts.push(x + 6, x + width - textWidth(words, font));
    return lefts.flatMap((left) => ys.map((y) => text(words, { x: left, y }, font, 'fault')));
  });
  const words =
    places.find(({ box }) => isFree(box, taken, 0)) ?? places.find(({ box }) => isClear(box, { ...taken, cards: [] }));
  if (words === undefined) return [];
  taken.labels.push(words.box);
  return [rect(words.box, 3, { fill: 'fault-soft' }), words];
}

/** The losses up to `until` on the links that a fault cuts. */
export function lossesAt(trace: Trace, fault: LastingFault, until: TrueTime): readonly EventId[] {
  const healed = fault.until ?? Infinity;
  const end = trace.countAt(Math.min(healed + trace.longestFlight, until));
  const losses: EventId[] = [];
  for (let id = trace.next('lost', firstFrom(trace, fault.at), end); id < end; id = trace.next('lost', id + 1, end)) {
    const isOwn = trace.word(id) === 'cut' && stops(fault, trace.lanes[trace.from(id)], trace.lanes[trace.to(id)]);
    if (isOwn && trace.at(timedEvent(trace, id)) < healed) losses.push(id);
  }
  return losses;
}

function stops(fault: Fault, from = '', to = ''): boolean {
  if (fault.kind === 'partition' || fault.kind === 'isolate') return separates(fault, from, to);
  if (fault.kind !== 'cut') return false;
  const goes = (a: string, b: string) => [a, '*'].includes(fault.from) && [b, '*'].includes(fault.to);
  return goes(from, to) || (fault.bothWays && goes(to, from));
}
