/** Finds what kept one message from its receiver, and which faults caused that. */
import { memoize } from '../../core/base/memoize.ts';
import type { Fault, TrueTime } from '../../core/model/scenario.ts';
import { hitsOn } from '../../core/model/trace/fault-hits.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { linksCutBy, linksDegradedBy } from '../../core/sim/network/links.ts';
import { unboundedUntil } from '../../core/sim/network/network.ts';

/** The trace ends with the event to explain, or at the time `now`. */
export interface Past extends Pick<Simulation, 'trace' | 'scenario'> {
  readonly now: TrueTime;
}

export interface Setback {
  /** `crashed` and `halted`: the process crashed or was paused before it would have sent a message. */
  readonly how: 'down' | 'cut' | 'lost' | 'overflow' | 'paused' | 'delayed' | 'queued' | 'crashed' | 'halted';
  /** The lane of the receiver, or of the process that has stopped. */
  readonly lane: number;
  /** With `crashed` and `halted`: the message that the process has not answered, if any. */
  readonly send: EventId | undefined;
  /** Indices of the scenario's faults. Empty if it was chance. */
  readonly blames: readonly number[];
}

const statusChanges = memoize((trace: Trace) =>
  (['crash', 'restart', 'pause', 'resume'] as const).flatMap((kind) => eventsOfKind(trace, kind)).sort((a, b) => a - b),
);

/** The crashes, restarts, pauses and resumptions of a process, up to an event. */
export function statusChangesOf(trace: Trace, lane: number, upTo: EventId = trace.length): readonly EventId[] {
  return statusChanges(trace).filter((id) => trace.lane(id) === lane && id <= upTo);
}

/** `fate` is the message's arrival, else its loss, else its entry into a queue. A late arrival is also a setback. */
export function setbackOf(past: Past, send: EventId, fate: EventId | undefined): Setback | undefined {
  const { trace, scenario, now } = past;
  const lane = trace.to(send);
  const kind = fate === undefined ? undefined : trace.kind(fate);
  const sentAt = trace.at(send);
  const end = fate === undefined || kind === 'queued' ? now : trace.at(fate);
  const found = (how: Setback['how'], blames: readonly number[]): Setback => ({ how, lane, send, blames });
  const isOn = (links: readonly number[]) => links.includes(trace.subject(send));
  // A message fault can hit before its line's time, when `tell` gets a scenario without that line. Assume that it
  // matches.
  const hits = (hit: string) => hitsOn(trace, send).filter((index) => (scenario.faults[index]?.kind ?? hit) === hit);
  const degrades = (part: 'loss' | 'delay') =>
    inForce(past, sentAt, sentAt, (fault) => part in fault && isOn(linksDegradedBy(fault, trace.lanes)));
  const slows = () => inForce(past, 0, end, (fault) => fault.kind === 'slow' && fault.process === trace.lanes[lane]);
  const [before, last] = [-2, -1].map((at) =>
    statusChangesOf(trace, lane, kind === 'queued' ? undefined : fate).at(at),
  );
  if (fate !== undefined && kind === 'lost') {
    const reason = trace.word(fate);
    const cuts = inForce(past, sentAt, end, (fault) => isOn(linksCutBy(fault, trace.lanes)));
    // Where a crash and a cut both stand in the way, the earlier one is the cause.
    const isFirst = (crash: EventId) => cuts.every((index) => trace.at(crash) <= (scenario.faults[index]?.at ?? 0));
    if (
      last !== undefined &&
      trace.kind(last) === 'crash' &&
      (reason === 'crashed' || (reason === 'cut' && isFirst(last)))
    )
      return found('down', faultsBehind(past, last, end));
    if (reason === 'cut') return found('cut', cuts);
    if (reason === 'overflow') return found('overflow', slows());
    return found('lost', reason === 'loss' ? degrades('loss') : hits('drop'));
  }
  const [shortest, longest] = scenario.network.delay;
  const pause = last !== undefined && trace.kind(last) === 'resume' && trace.at(last) === end ? before : last;
  // While delays are unbounded, the trace does not show whether the message has reached the paused process.
  const isThere = end - sentAt >= shortest && (fate !== undefined || sentAt >= unboundedUntil(scenario.model));
  if (pause !== undefined && trace.kind(pause) === 'pause' && isThere)
    return found('paused', faultsBehind(past, pause, end - 1));
  if (end - sentAt <= longest) return undefined;
  const delays = [...hits('delay'), ...degrades('delay')];
  if (kind === 'queued') return found('queued', slows());
  return delays.length > 0 ? found('delayed', delays) : undefined;
}

/** The setback for a `crash` or `pause` event. */
export function stopOf(past: Past, stop: EventId, send?: EventId): Setback {
  const { trace } = past;
  const how = trace.kind(stop) === 'crash' ? 'crashed' : 'halted';
  return { how, lane: trace.lane(stop), send, blames: faultsBehind(past, stop, trace.at(stop)) };
}

export function isFromLiar(past: Past, send: EventId): boolean {
  const { trace } = past;
  const isLie = (fault: Fault) => fault.kind === 'corrupt' && fault.process === trace.lanes[trace.from(send)];
  return inForce(past, trace.at(send), trace.at(send), isLie).length > 0;
}

/**
 * The fault that keeps the process stopped at `at`. With overlapping faults, it may be later than the one that stopped
 * it.
 */
function faultsBehind(past: Past, stop: EventId, at: TrueTime): readonly number[] {
  const { trace } = past;
  const isHolder = (fault: Fault) =>
    fault.kind === trace.kind(stop) &&
    'process' in fault &&
    fault.process === trace.lanes[trace.lane(stop)] &&
    fault.at >= trace.at(stop);
  const holders = inForce(past, at, at, isHolder);
  const first = trace.subject(trace.cause(stop));
  return [holders.includes(first) ? first : (holders[0] ?? first)];
}

function inForce({ scenario }: Past, from: TrueTime, to: TrueTime, matches: (fault: Fault) => boolean): number[] {
  return scenario.faults.flatMap((fault, index) =>
    fault.at <= to && from < (endOf(fault) ?? Infinity) && matches(fault) ? [index] : [],
  );
}
