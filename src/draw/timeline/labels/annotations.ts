/** All that is written over the lanes. The more important words take their places first, and none covers another. */

import { extent, sum } from 'd3';
import { type Box, boxAt, centreOf, distanceToBox, overlaps, padded } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { stampOf } from '../../../core/model/trace/logical-clock.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { EventNote } from '../../../core/sim/protocol/telling.ts';
import { strokeWords } from '../../../core/sim/strokes/stroke-lines.ts';
import { triggeringMessage } from '../../../story/find-messages.ts';
import { marksIn } from '../../../story/marks/visibility.ts';
import type { Hue } from '../../colors.ts';
import { hiddenLabels, type Markable, withoutHiddenLabels } from '../../marks/markable.ts';
import { drawPenStrokes } from '../../marks/pen-strokes.ts';
import { drawPinnedNotes } from '../../marks/pinned-notes.ts';
import { drawCross } from '../../scene/elements/arrow.ts';
import { type DrawnFocus, drawFocus, type RoutedArrow } from '../../scene/elements/focus.ts';
import { initialOccupied, type Occupied } from '../../scene/elements/labels.ts';
import { type Shape, withBackground } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import type { Track } from '../../track.ts';
import { linesCross, passesThrough } from '../../track.ts';
import type { Plane } from '../axes/plane.ts';
import { pointOf } from '../axes/plane.ts';
import { smallFont } from '../axes/rows.ts';
import { shown, xOf } from '../axes/scale.ts';
import { drawComparison } from '../causality/comparison.ts';
import { drawCuts } from '../causality/cuts.ts';
import { drawEventDots, drawHeads, drawOmissions, drawStamps } from '../causality/draw-stamps.ts';
import { drawSteps } from '../causality/effect-path.ts';
import { firstStamped, NO_CLOCKS, type PlacedStamps, placeStamps } from '../causality/stamps.ts';
import { barriersOf } from '../faults/barriers.ts';
import { drawClockFaults } from '../faults/clock-faults.ts';
import { drawFaultWords, type FaultWords, isHit, splitFaultWords } from '../faults/fault-words.ts';
import { openedFence } from '../faults/opened-fence.ts';
import { drawOperations } from '../lanes/draw-operations.ts';
import { drawBand } from '../lanes/epochs.ts';
import { spansIn } from '../lanes/lane-spans.ts';
import { drawPeriods } from '../lanes/periods.ts';
import { queueNotes } from '../lanes/queues.ts';
import { drawRibbonWords } from '../lanes/ribbons.ts';
import { drawCaptions, drawLosses, linesOf, type MessageLine } from '../messages/captions.ts';
import type { Flight } from '../messages/endings.ts';
import { flightsIn } from '../messages/flights.ts';
import { withWaits } from '../messages/waiting.ts';
import { drawLitReason, drawMeasure, isBlank, litArrows, litNotes, measuresOf } from '../moment/draw-spotlight.ts';
import { drawValues } from '../moment/draw-values.ts';
import { isLit } from '../moment/spotlight.ts';
import type { AnnotationInput } from './annotation-input.ts';
import { clockNotes, crashNotes, currentNotes, earlierNotes, placeOfEvent, stepNotes } from './lane-notes.ts';
import { markableTimeline } from './markable-timeline.ts';
import { drawNote, type LaneNote } from './notes.ts';

export interface Annotations {
  /** From back to front. */
  readonly layers: Readonly<Record<'ground' | 'lines' | 'words' | 'focus' | 'stamps' | 'authored', readonly Shape[]>>;
  readonly arrows: readonly DrawnFocus[];
  readonly markable: Markable;
  readonly faults: readonly FaultWords[];
  /** Nothing is drawn after this time. */
  readonly reached: TrueTime;
}

/** For a label. Covering its own arrow costs 3. */
const COSTS = { line: 3, ribbon: 6, beyond: 8, besideOther: 5 } as const;
const HUES = { now: 'accent', settled: 'role-leading', fault: 'fault' } as const;
/** With more in view there are no captions: few would fit, and placing them is slow. */
const MAX = { events: 3000, arrows: 160, crosses: 12 } as const;

export function drawAnnotations(input: AnnotationInput): Annotations {
  const { trace, rows, now } = input;
  const until = Math.min(input.until, input.excerpt?.end ?? Infinity);
  const known = { ...input, reached: Math.min(input.reached, until) };
  const flights = flightsOf(known);
  const { say, spotlight } = withWaits(input, input.excerpt?.flights ?? flights);
  const taken = freeLaneArea(input);
  const clocks = clocksOf(known);
  const fixed = drawFixed({ ...known, until }, clocks, taken);
  const steps = spotlight ? drawSteps(input, spotlight, taken) : [];
  const barriers = barriersOf(known);
  const routed = spotlight ? litArrows({ ...input, clocks }, spotlight, now) : [];
  const lines = linesOf(input, flights);
  const others = lines.filter(({ sends }) => !sends.some((send) => isLit(spotlight, send)));
  const faint = others.map(({ points }) => points);
  taken.arrows.push(...faint);
  const crashes = drawCrashes(known, routed, taken);
  const values = drawValues(input, spotlight && !input.clock ? spotlight.values : [], routed, taken);
  const losses = others.flatMap(({ points, isLost }) => (isLost ? points.slice(1) : []));
  taken.labels.push(...losses.map((end) => boxAt(end, { width: 8, height: 8 })));
  const lit = litNotes({ ...input, clocks }, spotlight, now);
  const hues = huesOf(input, lit);
  const hidden = hiddenLabels(marksIn(spotlight?.moment, 'timeline'));
  const write = (notes: readonly LaneNote[]) =>
    notes.filter(({ wordings }) => !hidden.includes(wordings[0] ?? '')).flatMap((note) => drawNote(input, note, taken));
  const skews = drawClockFaults(known, { ...taken, arrows: [...faint, ...routed.map(({ points }) => points)] });
  const arrows = drawLit(routed, taken, rows.wordSize);
  const markable = markableTimeline(input, arrows, others, clocks);
  const authored = spotlight?.isSilent ? [] : marksIn(spotlight?.moment, 'timeline');
  const pinned = drawPinnedNotes(authored, markable, rows.wordSize, taken, faint);
  const labelled = stepNotes(known, hues);
  const toldSteps = write(labelled.filter(({ isCurrent }) => isCurrent));
  const stepLabels = write(labelled.filter(({ isCurrent }) => !isCurrent));
  const measures = spotlight ? measuresOf(trace, spotlight).flatMap((one) => drawMeasure(input, one, taken)) : [];
  const results = write(currentNotes(known, values.boxes));
  const notes = write(lit.map((note) => asLaneNote(input, note)));
  const reason = spotlight && !isBlank(input) ? drawLitReason(input, spotlight, now, taken) : [];
  const faults = [...skews, ...(say || input.excerpt ? drawFaultWords(known, barriers, lines, taken) : [])];
  const [toldFaults, otherFaults] = splitFaultWords(faults, spotlight);
  const unnamed = others.filter(({ sends }) => !faults.some(({ send }) => send === sends[0]));
  const words = [
    ...otherFaults,
    ...write([...clockNotes(known), ...queueNotes(known), ...earlierNotes(known)]),
    ...drawRibbonWords(known, { ...taken, cards: fixed.bars }, spotlight),
    ...(say ? drawCaptions({ ...input, say }, captioned(input, unnamed), taken) : []),
  ];
  const beside = [...toldSteps, ...measures, ...crashes, ...toldFaults, ...results];
  const behindLabels = [...fixed.operationWords, ...arrows.flatMap(({ arrow }) => arrow), ...beside];
  const onTop = [...notes, ...values.shapes, ...reason];
  const layers = {
    ground: barriers.flatMap(({ shapes }) => shapes).map((shape) => openedFence(input, shape)),
    lines: [
      ...withoutHiddenLabels(fixed.lines, authored),
      ...(input.excerpt ? drawLosses(others) : []),
      ...drawOmissions(input, clocks),
      ...drawHeads(clocks.flights.filter(({ event }) => hasPlainArrow(input, event))),
    ],
    words: withoutHiddenLabels([...drawHead(known, hues), ...fixed.words, ...stepLabels, ...words], authored),
    focus: withoutHiddenLabels([...behindLabels, ...arrows.flatMap(({ shapes }) => shapes), ...onTop], authored),
    stamps: [
      ...(isBlank(input) ? drawEventDots(known) : drawStamps(trace, clocks, hues, now, [...others, ...routed])),
      ...steps,
    ],
    authored: [...withoutHiddenLabels(pinned, authored), ...drawPenStrokes(authored, markable)],
  };
  return { arrows, layers, markable, faults, reached: known.reached };
}

/** A message of a logical clock carries the timestamp at its start, so only an author's words add anything. */
function captioned({ trace, protocol, named }: AnnotationInput, lines: readonly MessageLine[]): readonly MessageLine[] {
  const run = { trace, scenario: { faults: named.scenario.faults ?? [] } };
  return protocol.logicalClock ? lines.filter(({ sends }) => sends.some((send) => strokeWords(run, send))) : lines;
}

function asLaneNote({ trace, protocol, rows }: AnnotationInput, { event, words, tone }: EventNote): LaneNote {
  const font = protocol.logicalClock ? { ...FONTS.strong, size: rows.wordSize } : smallFont(rows, FONTS.strong);
  return { ...placeOfEvent(trace, event), wordings: [words], font, color: HUES[tone] };
}

/** Whether the message that an event has received is drawn, but not lit. */
function hasPlainArrow({ trace, excerpt, spotlight }: AnnotationInput, event: EventId): boolean {
  const send = triggeringMessage(trace, event) ?? -1;
  return !isLit(spotlight, send) && (excerpt?.flights.some((one) => one.send === send) ?? true);
}

/** The colours of the selected events, or else of those that the sentence speaks of. */
function huesOf({ trace, selected }: AnnotationInput, lit: readonly EventNote[]): ReadonlyMap<EventId, Hue> {
  return new Map<EventId, Hue>(
    selected.length > 0
      ? selected.map((event, index) => [stampOf(trace, event) ?? event, index === 0 ? 'accent' : 'epoch-3'])
      : lit.map(({ event, tone }) => [event, HUES[tone]]),
  );
}

/** The band above the lanes, if it has room. */
function drawHead(input: AnnotationInput, hues: ReadonlyMap<EventId, Hue>): readonly Shape[] {
  const { rows, protocol, clock, spotlight } = input;
  if (rows.head < rows.wordSize) return [];
  return protocol.logicalClock === 'vector' && clock && !spotlight?.isSilent
    ? drawComparison(input, hues)
    : drawBand(input);
}

/** The sentence's crashes lie over all bars, and their words are placed first. No label covers any crash. */
function drawCrashes(input: AnnotationInput, lit: readonly RoutedArrow[], taken: Occupied): readonly Shape[] {
  const points = (input.spotlight?.crashes ?? [])
    .filter((event) => input.rows.rows[input.trace.lane(event)]?.height)
    .map((event) => pointOf(input, event));
  const crosses = points.map((point) => drawCross(point, 7, 3.5));
  const { from, to } = shown(input.scale);
  for (const { lane, y } of input.excerpt ? input.rows.ordered : [])
    for (const outage of spansIn(input.spans.lanes[lane]?.outages ?? [], from, Math.min(to, input.reached)).slice(
      -MAX.crosses,
    ))
      if (outage.kind === 'down')
        taken.labels.push(boxAt({ x: xOf(input.scale, outage.from), y }, { width: 13, height: 13 }));
  const around = { ...taken, arrows: [...taken.arrows, ...lit.map((arrow) => arrow.points)] };
  return [...crosses, ...crashNotes(input).flatMap((note) => drawNote(input, note, around))];
}

/** A label stays between the ends of its arrow, since beyond them it would seem to name an event of another lane. */
function drawLit(routed: readonly RoutedArrow[], taken: Occupied, size: number): readonly DrawnFocus[] {
  const costOf = (box: Box, { points }: Track) => {
    const [top = 0, bottom = 0] = extent(points, ({ y }) => y);
    // A flat arrow has room only above and below itself.
    const reach = bottom - top < 2 * box.height ? 1.5 * box.height : (bottom - top) / 2;
    const isBeyond = Math.abs(centreOf(box).y - (top + bottom) / 2) > reach;
    const covered = taken.cards.filter((lane) => overlaps(lane, padded(box, 3)));
    const { words } = routed.find((one) => one.points === points) ?? {};
    const isBesideOther = routed.some(
      (one) => one.words !== words && linesCross(one.points, points) && passesThrough(one.points, padded(box, size)),
    );
    return (
      (isBeyond ? COSTS.beyond : 0) +
      (isBesideOther ? COSTS.besideOther : 0) +
      sum(covered, ({ height }) => (height > 1 ? COSTS.ribbon : COSTS.line))
    );
  };
  return drawFocus(routed, { ...taken, cards: [], costOf }, size);
}

/** Operations, periods and cuts, whose words have no choice of place. */
function drawFixed(input: AnnotationInput, clocks: PlacedStamps, taken: Occupied) {
  const { periods, protocol, excerpt, calls, spotlight } = input;
  const stamps = clocks.stamps.map((stamp) => boxAt(stamp, { width: stamp.width, height: clocks.height }));
  const bars = periods ? drawPeriods(input, periods) : [];
  const cuts = protocol.cut ? drawCuts({ ...input, spec: protocol.cut }) : { shapes: [], labels: [] };
  const isSeen = (one: Shape) => wordsBox(one).every((words) => !stamps.some((box) => overlaps(box, words)));
  // An operation goes on past its client's crash, but its words give way to the cross.
  const crosses = (spotlight?.crashes ?? []).map((event) => pointOf(input, event));
  const coversCross = (one: Shape) =>
    wordsBox(one).some((words) => crosses.some((point) => distanceToBox(point, padded(words, 1)) === 0));
  const operations = drawOperations(
    {
      ...input,
      // A picture that ends with its moment has the results of the replies that it draws.
      until: excerpt?.end === Infinity && spotlight ? Math.min(input.until, input.now) : input.until,
      events: excerpt?.events,
      arrows: linesOf(input, excerpt?.flights ?? []).map(({ points }) => points),
      lit: spotlight && [...spotlight.evidence, ...(spotlight.isSilent ? [] : [spotlight.moment.event ?? []].flat())],
    },
    calls,
  ).filter((one) => isSeen(one) && !coversCross(one));
  const words = [...bars.flatMap(({ label }) => label), ...cuts.labels.flatMap(withBackground)].filter(isSeen);
  taken.labels.push(...stamps, ...[...words, ...operations].flatMap((one) => (one.kind === 'text' ? [one.box] : [])));
  return {
    bars: bars.map(({ box }) => box),
    // An open operation reaches into the faint future, but its words must stay readable.
    operationWords: operations.filter(isWords),
    lines: [...operations.filter((one) => !isWords(one)), ...cuts.shapes, ...bars.map(({ shape }) => shape)],
    words,
  };
}

/** The box of a text, if the shape is that text or its background. So both are kept or left out together. */
function wordsBox(shape: Shape): readonly Box[] {
  if (shape.kind === 'text') return [shape.box];
  return shape.kind === 'rect' && shape.label !== undefined ? [padded(shape.box, -1)] : [];
}

function isWords(shape: Shape): boolean {
  return shape.kind === 'text' || shape.label !== undefined;
}

/** Labels keep off the lanes, if there is room between them. */
function freeLaneArea({ rows, scale }: Plane): Occupied {
  const { width } = scale;
  const ribbons = rows.rows
    .filter(({ height, edge }) => height - 2 * edge >= (edge > 1 ? 2.05 : 3) * rows.wordSize)
    .map(({ y, edge }) => boxAt({ x: width / 2, y }, { width, height: Math.max(2 * edge - 4, 1) }));
  return initialOccupied({ x: 0, y: rows.head - 1, width, height: rows.height - rows.head - rows.foot + 2 }, ribbons);
}

function clocksOf(input: AnnotationInput): PlacedStamps {
  const { clock, protocol, excerpt, selected, spotlight } = input;
  if (clock === undefined) return NO_CLOCKS;
  return placeStamps({
    ...input,
    kind: clock,
    own: protocol.logicalClock !== undefined,
    events: excerpt?.events,
    first: firstStamped(selected, spotlight),
  });
}

/** The arrows that labels keep clear of. */
function flightsOf(input: AnnotationInput): readonly Flight[] {
  const { trace, scale, excerpt, reached, say } = input;
  const view = shown(scale);
  const isFew = say && trace.countAt(view.to) - trace.countAt(view.from) <= MAX.events;
  const all = excerpt?.flights ?? (isFew ? flightsIn(input, view, MAX.arrows, () => true) : undefined) ?? [];
  const flights = all.filter(({ send, end, ink }) => {
    const at = trace.at(Math.max(send, end));
    return (ink !== 'faint' || isHit(input, send)) && at <= reached && at >= view.from && trace.at(send) <= view.to;
  });
  return flights.length > MAX.arrows ? [] : flights;
}
