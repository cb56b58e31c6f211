/** The congestion window of one sender over a run: how it grows, and where a loss cuts it. */
import { eventsOfKind, type ProcessId, type Trace, type TrueTime } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';

export interface WindowAt {
  readonly at: TrueTime;
  readonly bytes: number;
}

/** The sender takes something for a loss: three duplicate acknowledgements, or a timeout. */
export interface Cut extends WindowAt {
  readonly reason: 'fast-retransmit' | 'timeout';
  /** Whether a segment was lost indeed since the cut before. */
  readonly lost: boolean;
}

export interface WindowHistory {
  /** A cut has two points at one moment, before and after it. */
  readonly points: readonly WindowAt[];
  readonly cuts: readonly Cut[];
  /** When the window doubles each round trip. */
  readonly slowStarts: readonly { readonly from: TrueTime; readonly to: TrueTime }[];
  /** The shortest that was measured, µs; undefined: none was. */
  readonly roundTrip: number | undefined;
}

export function windowHistory(trace: Trace, sender: ProcessId, first: number): WindowHistory {
  const opened = stepsIn('open', trace, { process: sender }).map(({ at }) => ({
    at,
    cwnd: first,
    ssthresh: 0,
    reason: 'open' as const,
  }));
  const changes = stepsIn('window', trace, { process: sender }).map(({ at, detail }) => ({ at, ...detail }));
  const losses = lossesOf(trace, sender);
  const points: WindowAt[] = [];
  const cuts: Cut[] = [];
  const slowStarts: { from: TrueTime; to: TrueTime }[] = [];
  for (const { at, cwnd, ssthresh, reason } of [...opened, ...changes].sort((one, other) => one.at - other.at)) {
    // While a loss is mended the window is blown up for each duplicate (RFC 5681 §3.2): no more is under way for it.
    if (reason === 'recovery') continue;
    const last = points.at(-1);
    const bytes = reason === 'fast-retransmit' ? ssthresh : cwnd;
    if (reason === 'fast-retransmit' || reason === 'timeout') {
      const peak = { at, bytes: last?.bytes ?? bytes };
      const before = cuts.at(-1)?.at ?? 0;
      cuts.push({ ...peak, reason, lost: losses.some((one) => one > before && one <= at) });
      points.push(peak);
    } else if (last?.at === at && cuts.at(-1)?.at !== at) points.pop(); // the acknowledgements of one round trip
    points.push({ at, bytes });
    const phase = slowStarts.at(-1);
    if (reason === 'open' || reason === 'timeout') slowStarts.push({ from: at, to: at });
    else if (reason === 'slow-start' && phase !== undefined) phase.to = at;
  }
  const trips = stepsIn('rtt', trace, { process: sender }).map(({ detail }) => detail.sample);
  return {
    points,
    cuts,
    slowStarts,
    roundTrip: trips.length === 0 ? undefined : trips.reduce((a, b) => Math.min(a, b)),
  };
}

/** When a segment of this sender was lost on the way, or dropped by a full queue. */
function lossesOf(trace: Trace, sender: ProcessId): readonly TrueTime[] {
  const dropped = stepsIn('discard', trace).filter(({ detail }) => detail.reason === 'queue full');
  const lost = eventsOfKind(trace, 'lost').filter((id) => trace.lanes[trace.from(id)] === sender);
  return [...dropped.map(({ at }) => at), ...lost.map((id) => trace.at(id))];
}
