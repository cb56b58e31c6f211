import { group, range } from 'd3';
import { exceptFor, partition } from '#strings/scene.ts';
import * as strings from '#strings/timeline-marks.ts';
import { boundsOf } from '../../../core/base/geometry.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Fault, TrueTime } from '../../../core/sim/scenario.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import { isClear, isFree, type Occupied } from '../../scene/elements/labels.ts';
import { withoutOverlaps } from '../../scene/input/partition-overlaps.ts';
import { separates } from '../../scene/input/partitions.ts';
import { type Paint, rect, type Shape, text } from '../../shapes.ts';
import { textWidth } from '../../text.ts';
import { extentOf, type Plane } from '../axes/plane.ts';
import { smallFont } from '../axes/rows.ts';
import { firstFrom, timedEvent } from '../messages/endings.ts';
import type { LastingFault } from './fault-kinds.ts';
import type { FaultLabel } from './fault-label.ts';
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

export function isBarrier(
  fault: Fault,
): fault is Extract<Fault, { kind: 'partition' | 'isolate' | 'cut' | 'degrade' }> {
  if (fault.kind === 'cut' || fault.kind === 'degrade') return fault.from !== '*' || fault.to !== '*';
  return isDividing(fault);
}

export function barriersOf(input: BarrierInput, labelOf: FaultLabel, named = (ids: string) => ids): readonly Barrier[] {
  const { trace, rows } = input;
  const spanOf = ({ at, until }: LastingFault) => extentOf(input, { from: at, to: until ?? Infinity });
  const inView = (faults: readonly Fault[]) => faults.filter(isBarrier).filter((fault) => spanOf(fault).width > 0);
  const shown = inView(input.faults);
  const rowsOf = (ids: readonly string[]) => rows.ordered.filter(({ lane }) => ids.includes(trace.lanes[lane] ?? ''));
  return inView(shown.length > MAX_BARRIERS ? [] : withoutOverlaps(shown)).map((fault): Barrier => {
    const { x, width } = spanOf(fault);
    // A message counts once, however many of its copies are lost.
    const lost = new Set(lossesAt(trace, fault, input.reached).map((id) => timedEvent(trace, id))).size;
    const worded = (...names: string[]) =>
      names.flatMap((name) => (lost > 0 ? [strings.lostThere(name, lost), name] : [name]));
    const label = named(labelOf(fault));
    if (isDividing(fault)) {
      const sides = wallOf(trace, fault).sides.map((side) => rows.ordered.filter(({ lane }) => side.includes(lane)));
      const boxes = (sides.some(({ length }) => length === rows.ordered.length) ? [] : sides.slice(1))
        .flatMap((side) => [...group(side, (row, index) => rows.ordered.indexOf(row) - index).values()])
        .map((near) => boundsOf(near.map(({ top, height }) => ({ x, y: top + 1, width, height: height - 2 }))));
      const shapes = boxes.flatMap((box) => [rect(box, 6, TINT), rect(box, 6, FENCE)]);
      const ys = [0.6 * rows.wordSize, 0].flatMap((inset) =>
        boxes.flatMap(({ y, height }) => [y + height - inset, y + inset]),
      );
      if (fault.kind === 'isolate') return { x, width, ys, shapes, wordings: worded(label) };
      const free = rows.ordered
        .map(({ lane }) => trace.lanes[lane] ?? '')
        .filter((id) => !fault.groups.flat().includes(id));
      const names = boxes.length === 1 ? [partition] : [label, partition];
      const exact = free.length > 0 ? names.map((name) => exceptFor(name, named(free.join(', ')))) : [];
      return { x, width, ys, shapes, wordings: worded(...exact, ...names) };
    }
    // The strip lies beside the less busy end, towards the other, where the fewest arrows of other links cross it.
    const [near, far] = rowsOf([fault.from, fault.to]).sort(
      (a, b) => trace.tickCount(a.lane) - trace.tickCount(b.lane),
    );
    const { y = 0, height: lane = 0 } = near ?? {};
    const middle = y + ((far && far.y > y ? 1 : -1) * lane) / 2;
    return {
      x,
      width,
      ys: [middle],
      shapes: [rect({ x, y: middle - STRIP / 2, width, height: STRIP }, 3, { ...TINT, opacity: 0.2 })],
      wordings: fault.kind === 'cut' ? [label, strings.linkCut] : worded(label),
    };
  });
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
