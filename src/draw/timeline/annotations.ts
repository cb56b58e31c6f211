/** All that is written over the lanes. The more important words take their places first, and none covers another. */

import { sum } from 'd3';
import { type Box, boxAt, overlaps } from '../../core/base/geometry.ts';
import { stampOf } from '../../core/sim/trace/logical-clock.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { triggerOf } from '../../story/find-messages.ts';
import { marksIn } from '../../story/marks/visibility.ts';
import { withNames } from '../../story/names.ts';
import type { Hue } from '../colors.ts';
import { type Markable, withoutHiddenLabels } from '../marks/markable.ts';
import { drawPenStrokes } from '../marks/pen-strokes.ts';
import { drawPinnedNotes } from '../marks/pinned-notes.ts';
import { drawFocus, type FocusMark, type RoutedArrow } from '../scene/marks/focus.ts';
import { initialOccupied, type Occupied } from '../scene/marks/labels.ts';
import { type Shape, withBackground } from '../shapes.ts';
import { FONTS } from '../text.ts';
import type { AnnotationInput } from './annotation-input.ts';
import { barriersOf, drawBarrierWords } from './barriers.ts';
import { drawCaptions, linesOf } from './captions.ts';
import { type ClockMarks, clockMarks, NO_CLOCKS } from './clock-marks.ts';
import { drawCuts } from './cuts.ts';
import { drawOperations } from './draw-operations.ts';
import { drawLitReason, drawWaits, litArrows, litNotes } from './draw-spotlight.ts';
import { drawComparison, drawHeads, drawOmissions, drawStamps } from './draw-stamps.ts';
import { drawValues } from './draw-values.ts';
import { drawSteps } from './effect-path.ts';
import type { Flight } from './endings.ts';
import { drawBand } from './epochs.ts';
import { describeFault } from './fault-label.ts';
import { flightsIn } from './flights.ts';
import { faultNotes, markNotes, momentNotes, placeOfEvent } from './lane-notes.ts';
import { markableTimeline } from './markable-timeline.ts';
import { drawNote, type LaneNote } from './notes.ts';
import { drawPeriods } from './periods.ts';
import type { Plane } from './plane.ts';
import { drawRibbonWords } from './ribbons.ts';
import { smallFont } from './rows.ts';
import { shown } from './scale.ts';
import { isLit } from './spotlight.ts';

export interface Annotations {
  /** From back to front. */
  readonly layers: Readonly<Record<'ground' | 'lines' | 'words' | 'focus' | 'stamps' | 'authored', readonly Shape[]>>;
  readonly arrows: readonly FocusMark[];
  readonly markable: Markable;
}

/** In the units of a label's cost: about that of covering its own arrow. */
const RIBBON_COST = 2.5;
const HUES = { now: 'accent', settled: 'role-leading', fault: 'fault' } as const;
/** With more in view there are no captions: few would fit, and placing them is slow. */
const MAX = { events: 3000, arrows: 80 } as const;

export function drawAnnotations(input: AnnotationInput): Annotations {
  const { trace, protocol, rows, spotlight, say, now, selected } = input;
  const until = Math.min(input.until, input.outline?.end ?? Infinity);
  const known = { ...input, reached: Math.min(input.reached, until) };
  const taken = freePlot(input);
  const clocks = clocksOf(known);
  const fixed = drawFixed({ ...known, until }, clocks, taken);
  const steps = spotlight ? drawSteps(input, spotlight, taken) : [];
  const barriers = barriersOf(known, describeFault, (words) => withNames(input.named, words));
  const routed = spotlight ? litArrows({ ...input, clocks }, spotlight, now) : [];
  const others = linesOf(input, flightsOf(known)).filter(({ sends }) => !sends.some((send) => isLit(spotlight, send)));
  const losses = linesOf(
    input,
    flightsOf(known).filter(({ ending, send }) => ending === 'lost' && !isLit(spotlight, send)),
  );
  taken.labels.push(
    ...losses.flatMap(({ points }) => points.slice(1).map((end) => boxAt(end, { width: 8, height: 8 }))),
  );
  taken.arrows.push(...others.map(({ points }) => points));
  const values = (spotlight && !input.clock ? spotlight.values : []).flatMap((one) =>
    drawValues(input, one, routed, taken),
  );
  const lit = litNotes({ ...input, clocks }, spotlight, now);
  const hues = new Map<EventId, Hue>(
    selected.length > 0
      ? selected.map((event, index) => [stampOf(trace, event) ?? event, index === 0 ? 'accent' : 'epoch-5'])
      : lit.map(({ event, tone }) => [event, HUES[tone]]),
  );
  const write = (notes: readonly LaneNote[]) => notes.flatMap((note) => drawNote(input, note, taken));
  const arrows = drawLit(routed, taken, rows.wordSize);
  const markable = markableTimeline(input, arrows, others, clocks);
  const authored = spotlight?.isSilent ? [] : marksIn(spotlight?.moment, 'timeline');
  const pinned = drawPinnedNotes(authored, markable, rows.wordSize, taken);
  const marks = write(markNotes(known, hues));
  const font = protocol.logicalClock ? { ...FONTS.strong, size: rows.wordSize } : smallFont(rows, FONTS.strong);
  const notes = write(
    lit.map(({ event, words, tone }) => ({
      ...placeOfEvent(trace, event),
      wordings: [words],
      font,
      color: HUES[tone],
    })),
  );
  const reason = spotlight ? drawLitReason(input, spotlight, now, taken) : [];
  const words = [
    ...(say || input.outline ? barriers : []).flatMap((barrier) => drawBarrierWords(input, barrier, taken)),
    ...(spotlight ? drawWaits(input, spotlight, taken) : []),
    ...write([...faultNotes(known), ...momentNotes(known)]),
    ...drawRibbonWords(known, { ...taken, cards: fixed.bars }),
    // A message of a logical clock carries the timestamp at its start.
    ...(say && !(protocol.logicalClock && input.clock) ? drawCaptions({ ...input, say }, others, taken) : []),
  ];
  const band =
    protocol.logicalClock === 'vector' && input.clock && !spotlight?.isSilent
      ? drawComparison(input, input.named, hues)
      : drawBand(known);
  const layers = {
    ground: barriers.flatMap(({ shapes }) => shapes),
    lines: [
      ...fixed.lines,
      ...(protocol.logicalClock ? drawOmissions(trace, clocks) : []),
      ...drawHeads(
        clocks.flights.filter(({ event }) => others.some(({ sends }) => sends.includes(triggerOf(trace, event) ?? -1))),
      ),
      ...arrows.flatMap(({ arrow }) => arrow),
    ],
    words: withoutHiddenLabels([...band, ...fixed.words, ...marks, ...words], authored),
    focus: withoutHiddenLabels([...arrows.flatMap(({ shapes }) => shapes), ...notes, ...values, ...reason], authored),
    stamps: [...drawStamps(trace, clocks, hues, now), ...steps],
    authored: [...withoutHiddenLabels(pinned, authored), ...drawPenStrokes(authored, markable)],
  };
  return { arrows, layers, markable };
}

/** A label lies on a ribbon only if that is much better than any place between the lanes. */
function drawLit(routed: readonly RoutedArrow[], taken: Occupied, size: number): readonly FocusMark[] {
  const attempt = (cards: readonly Box[]) => {
    const occupied = { ...taken, cards, labels: [...taken.labels], arrows: [...taken.arrows] };
    const marks = drawFocus(routed, occupied, size);
    return { occupied, marks, cost: sum(marks, ({ cost = 0, lacksWords }) => (lacksWords ? Infinity : cost)) };
  };
  const between = attempt(taken.cards);
  const anywhere = between.cost > RIBBON_COST ? attempt([]) : between;
  const { occupied, marks } = anywhere.cost + RIBBON_COST < between.cost ? anywhere : between;
  taken.labels.push(...occupied.labels.slice(taken.labels.length));
  taken.arrows.push(...occupied.arrows.slice(taken.arrows.length));
  return marks;
}

/** Operations, periods and cuts, whose words have no choice of place. */
function drawFixed(input: AnnotationInput, { marks, height }: ClockMarks, taken: Occupied) {
  const { periods, protocol, outline, calls } = input;
  const stamps = marks.map((mark) => boxAt(mark, { width: mark.width, height }));
  const bars = periods ? drawPeriods(input, periods) : [];
  const cuts = protocol.cut ? drawCuts({ ...input, spec: protocol.cut }) : { shapes: [], labels: [] };
  const isSeen = (one: Shape) => one.kind !== 'text' || !stamps.some((box) => overlaps(box, one.box));
  const operations = drawOperations(
    { ...input, events: outline?.events, lit: input.spotlight?.evidence },
    calls,
  ).filter(isSeen);
  const words = [...bars.flatMap(({ label }) => label), ...cuts.labels.flatMap(withBackground)].filter(isSeen);
  taken.labels.push(...stamps, ...[...words, ...operations].flatMap((one) => (one.kind === 'text' ? [one.box] : [])));
  return {
    bars: bars.map(({ box }) => box),
    lines: [...operations, ...cuts.shapes, ...bars.map(({ shape }) => shape)],
    words,
  };
}

/** Labels keep off the ribbons, if there is room between them. */
function freePlot({ rows, scale }: Plane): Occupied {
  const { width } = scale;
  const ribbons = rows.rows
    .filter(({ height, edge }) => edge > 1 && height - 2 * edge >= 2.05 * rows.wordSize)
    .map(({ y, edge }) => ({ x: 0, y: y - edge + 2, width, height: 2 * edge - 4 }));
  return initialOccupied({ x: 0, y: rows.head - 1, width, height: rows.height - rows.head - rows.foot + 2 }, ribbons);
}

function clocksOf(input: AnnotationInput): ClockMarks {
  const { clock, protocol, outline, selected, spotlight } = input;
  if (clock === undefined) return NO_CLOCKS;
  const first = [
    ...selected,
    ...(spotlight?.notes.map(({ event }) => event) ?? []),
    spotlight?.moment.event ?? [],
  ].flat();
  return clockMarks({
    ...input,
    kind: clock,
    own: protocol.logicalClock !== undefined,
    events: outline?.events,
    first,
  });
}

/** The arrows that labels keep clear of. */
function flightsOf(input: AnnotationInput): readonly Flight[] {
  const { trace, scale, outline, reached, say } = input;
  const view = shown(scale);
  const isFew = say && trace.countAt(view.to) - trace.countAt(view.from) <= MAX.events;
  const flights = outline?.flights ?? (isFew ? flightsIn(input, view, MAX.arrows, () => true) : undefined) ?? [];
  return flights.length > MAX.arrows ? [] : flights.filter(({ send, end }) => trace.at(Math.max(send, end)) <= reached);
}
