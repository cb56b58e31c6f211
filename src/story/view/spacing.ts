/**
 * Even spacing: a map of true time to places on an axis, in which each moment that matters has the same room. It is
 * linear between those moments and strictly increasing, so it can be inverted (docs/scenes.md).
 */

import { present } from '../../core/base/assert.ts';
import { partitionPoint } from '../../core/base/count-while.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import type { Micros, TrueTime } from '../../core/sim/scenario.ts';
import { payloadOf } from '../../core/sim/trace/payload.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { clamp, type TimeSpan } from './time-span.ts';

/** The marked moments of a run, ascending. The first is 0, and the end of the run follows the last. */
export interface Spacing {
  /** Shared with the spacings of longer parts of the run: only the first `count` belong to this one. */
  readonly moments: readonly TrueTime[];
  readonly count: number;
  readonly duration: Micros;
}

/** The places from one marked moment to the next. It lets the narrowest view be a tenth of a gap. */
export const GAP = 10_000;

/** Without a spacing, the place of a time is that time. Beyond the run, its first and last gap go on. */
export function placeOf(spacing: Spacing | undefined, at: TrueTime): number {
  if (spacing === undefined) return at;
  const index = Math.max(countUpTo(spacing.moments, spacing.count, at) - 1, 0);
  const { from, to } = gapOf(spacing, index);
  return (index + (at - from) / (to - from)) * GAP;
}

/** The inverse of `placeOf`; not rounded. */
export function timeOf(spacing: Spacing | undefined, place: number): TrueTime {
  if (spacing === undefined) return place;
  const index = Math.min(Math.max(Math.floor(place / GAP), 0), spacing.count - 1);
  const { from, to } = gapOf(spacing, index);
  return from + (place / GAP - index) * (to - from);
}

function gapOf({ moments, count, duration }: Spacing, index: number): TimeSpan {
  const from = moments[index] ?? 0;
  return { from, to: index + 1 < count ? (moments[index + 1] ?? duration) : Math.max(duration, from + 1) };
}

/** Pans or zooms a view as it is seen: `change` gets the view and the length of the run in places. */
export function changeView(
  spacing: Spacing | undefined,
  view: TimeSpan,
  duration: Micros,
  change: (view: TimeSpan, length: number) => TimeSpan,
): TimeSpan {
  if (spacing === undefined) return change(view, duration);
  const { from, to } = change(
    { from: placeOf(spacing, view.from), to: placeOf(spacing, view.to) },
    spacing.count * GAP,
  );
  return { from: timeOf(spacing, from), to: timeOf(spacing, to) };
}

/** The share of a view that stays free on each side of a span that it has moved to. */
const MARGIN = 0.1;

/** The view, moved and widened as little as is needed to hold `span`. */
export function revealing(spacing: Spacing | undefined, view: TimeSpan, duration: Micros, span: TimeSpan): TimeSpan {
  if (span.from >= view.from && span.to <= view.to) return view;
  const first = placeOf(spacing, span.from);
  const last = placeOf(spacing, span.to);
  return changeView(spacing, view, duration, (seen, length) => {
    const width = Math.max(seen.to - seen.from, (last - first) / (1 - 2 * MARGIN));
    const from = Math.min(Math.max(seen.from, last - width * (1 - MARGIN)), first - width * MARGIN);
    return clamp({ from, to: from + width }, length);
  });
}

type Run = Pick<Simulation, 'trace' | 'protocol' | 'scenario'>;

/** By the lanes of a trace, which the edits of a run share: the trace that was read last, and its moments. */
const known = new WeakMap<Trace['lanes'], { readonly trace: Trace; readonly moments: TrueTime[] }>();

/** Of a run that has grown or was edited since the last call, only the new events are read. */
export function spacingOf(run: Run): Spacing {
  const { trace, scenario } = run;
  const before = known.get(trace.lanes) ?? { trace: trace.prefix(0), moments: [0] };
  const shared = trace.sharedWith(before.trace);
  let { moments } = before;
  if (shared < trace.length) {
    const lastShared = shared === 0 ? 0 : trace.at(shared - 1);
    // A trace that has only grown appends to the list. An edited one copies what came before its last shared instant.
    const isEdited = shared < before.trace.length;
    if (isEdited) moments = moments.slice(0, Math.max(countUpTo(moments, moments.length, lastShared - 1), 1));
    for (let id = isEdited ? trace.countAt(lastShared - 1) : shared; id < trace.length; id += 1)
      if (trace.at(id) !== moments.at(-1) && matters(run, id)) moments.push(trace.at(id));
    known.set(trace.lanes, { trace, moments });
  }
  const last = Math.min(trace.length === 0 ? 0 : trace.at(trace.length - 1), scenario.duration - 1);
  return { moments, count: Math.max(countUpTo(moments, moments.length, last), 1), duration: scenario.duration };
}

/** The steps that the timeline draws in words. */
const MARKED_STEPS: readonly string[] = ['role', 'stamp', 'decide'];

function matters({ trace, protocol }: Run, id: EventId): boolean {
  const isRoutine = (send: EventId) => protocol.isRoutine?.(trace.word(send), payloadOf(trace, send)) === true;
  switch (trace.kind(id)) {
    case 'send':
      return !isRoutine(id);
    case 'receive':
    case 'lost': {
      const send = trace.cause(id);
      return send >= 0 && trace.kind(send) === 'send' && (!isRoutine(send) || trace.word(id) === 'dropped');
    }
    case 'step':
      return (
        MARKED_STEPS.includes(trace.word(id)) ||
        (trace.word(id) in (protocol.marks ?? {}) && !isTransportStep(trace, id))
      );
    case 'timer':
    case 'astray':
    case 'moot':
      return false;
    default:
      return true;
  }
}

/** How many of the first `count` moments are at or before `at`. */
function countUpTo(moments: readonly TrueTime[], count: number, at: TrueTime): number {
  return partitionPoint(count, (index) => present(moments[index], 'time') <= at);
}
