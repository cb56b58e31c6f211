/**
 * The heavy part of the diagram as plain numbers: bands, outages, arrows, losses, small symbols.
 * On the page it is wider than the view, so that panning only moves it.
 */

import type { Point } from '../../core/base/geometry.ts';
import { type Pieces, walk } from '../../core/base/pieces.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import type { MessageKind, Tone } from '../../core/sim/protocol/presentation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { payloadOf } from '../../core/sim/trace/payload.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { placeOf, type Spacing } from '../../story/view/spacing.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import type { Color } from '../colors.ts';
import type { Rows } from './axes/rows.ts';
import { type TimeMap, xOf } from './axes/scale.ts';
import { type LaneSpans, spansIn } from './lanes/lane-spans.ts';
import { queueAreas } from './lanes/queues.ts';
import { ribbonLook } from './lanes/ribbons.ts';
import { arrowSampler, type Column, MessageBins, thinned } from './messages/aggregate.ts';
import { type Arrows, addArrow, HEAD_LENGTH } from './messages/arrow.ts';
import { arrowEnds, clipToWidth, endsBetween, isAtCrashed } from './messages/arrow-ends.ts';
import { type Ending, type Flight, firstFrom, type Visit } from './messages/endings.ts';
import { walkFlights } from './messages/flights.ts';
import { type SegmentFlight, walkSegments } from './messages/segments.ts';
import type { Tones } from './tones.ts';

export interface Band {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly tone: Tone;
  readonly fill: Color;
  readonly stroke: Color | undefined;
}

export interface DrawnOutage {
  readonly kind: 'paused' | 'down';
  readonly x: number;
  readonly width: number;
  readonly y: number;
  readonly edge: number;
  /** Whether the start (a ×) and the end (a ring) are inside the picture. */
  readonly starts: boolean;
  readonly ends: boolean;
}

/** Arrows that share a style. */
export interface PathBatch extends Arrows {
  readonly tone: Tone;
  readonly direction: MessageKind['direction'];
  /**
   * `copy`: a duplicate. `flying`: still in flight, or faded behind segments. `wire`: a segment of the transport.
   * `quiet`: routine traffic, or a message to a crashed process.
   */
  readonly variant: 'plain' | 'copy' | 'flying' | 'wire' | 'quiet';
  /** The batch holds only a sample of its arrows. */
  readonly crowded?: boolean;
}

export interface Picture {
  readonly width: number;
  readonly height: number;
  readonly bands: readonly Band[];
  readonly outages: readonly DrawnOutage[];
  readonly queues: readonly (readonly Point[])[];
  readonly batches: readonly PathBatch[];
  readonly columns: readonly Column[];
  /** x, y of each ×. */
  readonly losses: readonly number[];
  /** Local steps and timers that ran out: x, y. */
  readonly dots: readonly number[];
  readonly timers: readonly number[];
  readonly clocks: readonly number[];
  readonly arrows: number;
}

export interface PictureInput {
  readonly trace: Trace;
  readonly spans: LaneSpans;
  readonly rows: Rows;
  readonly tones: Tones;
  /** The time range, and the pixels per µs (or per unit of `spacing`). */
  readonly window: TimeSpan;
  readonly rate: number;
  readonly spacing?: Spacing | undefined;
  readonly reached: TrueTime;
  readonly dense: boolean;
  /** For exports: draws every message instead of sampling long ones. */
  readonly complete?: boolean;
  /** Whether to draw the transport's segments and steps. Defaults to false. */
  readonly segments?: boolean;
  /** The only messages to draw. Defaults to all, with the steps and timers. */
  readonly flights?: readonly Flight[] | undefined;
}

/** Arrowheads are omitted if there is less area per arrow than this, px². */
const MIN_AREA_FOR_HEADS = 900;

interface Drawing extends PictureInput {
  /** x is 0 where the picture begins. */
  readonly scale: TimeMap;
}

export function* drawPicture(given: PictureInput): Pieces<Picture> {
  const { rows, window, rate, spacing } = given;
  const input = { ...given, scale: { origin: -placeOf(spacing, window.from) * rate, rate, spacing } };
  const width = place(input, window.to);
  const messages = yield* drawMessages(input, width);
  return {
    width,
    height: rows.height,
    bands: bandsOf(input),
    outages: outagesOf(input),
    queues: yield* queueAreas(input),
    ...messages,
    ...(input.flights && !input.trace.timeless
      ? { dots: [], timers: [], clocks: [] }
      : yield* smallSymbols(input, width)),
  };
}

/** Bands that are narrower than this and touch are drawn as one, px. */
const SLIVER = 4;
const LINE = { fill: 'role-following', stroke: undefined } as const;

function place(input: Drawing, at: TrueTime): number {
  return xOf(input.scale, at);
}

/** The role bands in painting order, most important last. Each has a minimum width, so that it stays visible. */
function bandsOf(input: Drawing): readonly Band[] {
  const { rows, spans, window, tones } = input;
  const bands: Band[] = [];
  for (const row of rows.ordered) {
    if (row.client) continue;
    const slivers = new Map<Tone, { x: number; width: number }>();
    for (const span of spansIn(spans.lanes[row.lane]?.roles ?? [], window.from, Math.min(window.to, input.reached))) {
      const tone = tones.role(span.role);
      const x = place(input, Math.max(span.from, window.from)) - (span.from < window.from ? 8 : 0);
      const end =
        place(input, Math.min(span.to, input.reached, window.to)) +
        (Math.min(span.to, input.reached) > window.to ? 8 : 0);
      const width = Math.max(end - x, tone === 'following' ? 1 : 3);
      const before = slivers.get(tone);
      if (before !== undefined && width < SLIVER && x <= before.x + before.width) {
        before.width = x + width - before.x;

        continue;
      }
      const { fill, stroke } = row.edge === 1 ? LINE : ribbonLook(span, tones);
      const band = { x, y: row.y - row.edge, width, height: 2 * row.edge, tone, fill, stroke };
      if (width < SLIVER) slivers.set(tone, band);
      bands.push(band);
    }
  }
  const order: readonly Tone[] = ['neutral', 'following', 'seeking', 'leading'];
  return order.flatMap((tone) => bands.filter((band) => band.tone === tone));
}

function outagesOf(input: Drawing): readonly DrawnOutage[] {
  const { rows, spans, window } = input;
  const drawn: DrawnOutage[] = [];
  for (const row of rows.ordered) {
    for (const span of spansIn(spans.lanes[row.lane]?.outages ?? [], window.from, Math.min(window.to, input.reached))) {
      const x = place(input, Math.max(span.from, window.from));
      const end = place(input, Math.min(span.to, input.reached, window.to));
      const outage = { kind: span.kind, x, width: Math.max(end - x, 2), y: row.y, edge: row.edge };
      drawn.push({
        ...outage,
        starts: span.from >= window.from,
        ends: span.ended && span.to <= Math.min(window.to, input.reached),
      });
    }
  }
  return drawn;
}

type Messages = Pick<Picture, 'batches' | 'columns' | 'losses' | 'arrows'>;

function* drawMessages(input: Drawing, width: number): Pieces<Messages> {
  const { trace, rows, tones, dense } = input;
  const batches: PathBatch[] = [];
  const losses: number[] = [];
  const bins = dense ? new MessageBins(rows, width) : undefined;
  const add = dense ? arrowSampler(width, rows.height) : addArrow;
  // Fade the messages when transport segments are shown.
  const behind = input.segments === true && trace.streams;
  let arrows = 0;
  const headless = dense && tooClose(input, width);
  const draw = (send: EventId, end: EventId, ending: Ending) => {
    const ends = arrowEnds(input, send, end, ending);
    if (ends === undefined) return;
    const { x1, y1, x2, y2 } = clipToWidth(ends, width);
    const { tone, direction } = tones.message(trace.word(send));
    const isLost = ending === 'lost' && !isAtCrashed(trace, end);
    if (isLost && bins?.seenLoss(x2, y2) !== true) losses.push(x2, y2);
    arrows += 1;
    const message = end >= 0 ? end : send;
    const crossing = { from: trace.from(message), to: trace.to(message), tone, direction, lost: isLost };
    if (bins?.takes(ends, crossing) === true) return;
    // A reliable link delivers a message once, so a retransmitted copy is not drawn as a duplicate.
    const copy = end >= 0 && trace.copy(end) > 1 && !trace.streams;
    const quiet =
      !input.flights && !isLost && (ending === 'lost' || tones.isRoutine(trace.word(send), payloadOf(trace, send)));
    const variant = ending === 'flying' || behind ? 'flying' : copy ? 'copy' : quiet ? 'quiet' : 'plain';
    const batch = batchOf(batches, tone, direction, variant);
    add(
      batch,
      x1,
      y1,
      x2,
      y2,
      isLost || headless || (input.flights && ending === 'lost')
        ? 0
        : HEAD_LENGTH[copy ? 'copy' : input.flights && rows.isTall ? 'large' : 'normal'],
    );
  };
  for (const { send, end, ending } of input.flights ?? []) draw(send, end, ending);
  if (input.flights === undefined)
    yield* walkFlights(
      trace,
      input.window,
      input.reached,
      input.complete === true ? draw : sampleSpanning(input, draw),
    );
  const drawSegment = ({ kind, send, ...course }: SegmentFlight) => {
    const ends = endsBetween(input, course);
    if (ends === undefined) return;
    const { x1, y1, x2, y2 } = clipToWidth(ends, width);
    if (course.ending === 'lost' && bins?.seenLoss(x2, y2) !== true) losses.push(x2, y2);
    arrows += 1;
    const tone = send < 0 ? 'neutral' : tones.message(trace.word(send)).tone;
    const direction = kind === 'ack' ? 'reply' : 'request';
    const crossing = { from: course.from, to: course.to, tone, direction, lost: course.ending === 'lost' } as const;
    if (bins?.takes(ends, crossing) === true) return;
    add(batchOf(batches, tone, direction, 'wire'), x1, y1, x2, y2, course.ending === 'arrived' && !headless ? 4.5 : 0);
  };
  if (input.segments === true) yield* walkSegments(trace, input.window, input.reached, drawSegment);
  const sorted = batches.sort(bySolidity);
  const seen = dense ? thinned(sorted, width, rows.height) : sorted;
  return { batches: seen, columns: bins?.columns() ?? [], losses, arrows };
}

/** This many messages that span the whole picture are all drawn. More would form a grey area. */
const MAX_SPANNING = 200;

/** Samples messages that span the whole picture, at a decreasing rate. There can be thousands of them. */
function sampleSpanning({ trace, window }: PictureInput, draw: Visit): Visit {
  let passing = 0;
  let next = 0;
  return (send, end, ending) => {
    if (trace.at(send) < window.from && (end < 0 || trace.at(end) > window.to)) {
      passing += 1;
      if (passing < next) return;
      next = passing + Math.ceil(passing / MAX_SPANNING);
    }
    draw(send, end, ending);
  };
}

/** Replies below requests, faint ones first. */
function bySolidity(a: PathBatch, b: PathBatch): number {
  return rank(a) - rank(b);
}

function rank(batch: PathBatch): number {
  return (
    (batch.direction === 'reply' ? 0 : 4) + (batch.variant === 'plain' ? 2 : 0) + (batch.tone === 'neutral' ? 0 : 1)
  );
}

function tooClose({ trace, rows, window }: PictureInput, width: number): boolean {
  const most = (width * rows.height) / MIN_AREA_FOR_HEADS;
  const end = trace.countAt(window.to);
  let arrows = 0;
  for (let id = firstFrom(trace, window.from); id < end && arrows <= most; id += 1)
    if (trace.kind(id) === 'send') arrows += 1;
  return arrows > most;
}

function batchOf(
  batches: PathBatch[],
  tone: Tone,
  direction: MessageKind['direction'],
  variant: PathBatch['variant'],
): PathBatch {
  const known = batches.find(
    (batch) => batch.tone === tone && batch.direction === direction && batch.variant === variant,
  );
  if (known !== undefined) return known;
  const batch: PathBatch = { tone, direction, variant, lines: [], heads: [] };
  batches.push(batch);
  return batch;
}

/** A lane's symbols are omitted if they are on average closer together than this, px. */
const SPARSE = 9;

/** Steps and timers on the bands, at most one in two pixels of a lane; clock changes wherever they do not cover each other. */
function* smallSymbols(input: Drawing, width: number): Pieces<Pick<Picture, 'dots' | 'timers' | 'clocks'>> {
  const { trace, window, rows } = input;
  const clocks: number[] = [];
  const dots: number[][] = rows.rows.map(() => []);
  const timers: number[][] = rows.rows.map(() => []);
  const columns = Math.ceil(width / 2) + 1;
  const taken = new Uint8Array(columns * rows.rows.length);
  const lastClocks: number[] = [];
  yield* walk(firstFrom(trace, window.from), trace.countAt(Math.min(window.to, input.reached)), (id) => {
    const kind = trace.kind(id);
    if (kind !== 'step' && kind !== 'timer' && kind !== 'clock') return;
    const lane = trace.lane(id);
    const row = rows.rows[lane];
    if (row === undefined || (input.segments !== true && isTransportStep(trace, id))) return;
    const x = place(input, trace.at(id));
    const slot = lane * columns + Math.floor(x / 2);
    if (kind === 'clock') {
      if (input.dense && x < (lastClocks[lane] ?? -Infinity) + SPARSE) return;
      lastClocks[lane] = x;
      clocks.push(x, row.y - row.edge);
    } else if (taken[slot] === 0) {
      taken[slot] = 1;
      (kind === 'timer' ? timers : dots)[lane]?.push(x, row.y + row.edge - 1);
    }
  });
  const sparse = (points: readonly number[]) => !input.dense || (points.length / 2) * SPARSE < width;
  return { clocks, dots: dots.filter(sparse).flat(), timers: timers.filter(sparse).flat() };
}
