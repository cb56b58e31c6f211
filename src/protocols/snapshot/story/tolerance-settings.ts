/** A snapshot needs markers in order with the payments, and lets the payments go on. */
import {
  type EventId,
  eventsOfKind,
  type FinishedRun,
  type SettingChange,
  type Trace,
} from '../../../core/sim/define.ts';
import { allTotals } from './totals.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (run.trace.steps('record').length === 0) return undefined;
  if (change.name === 'randomPayments')
    return change.now &&
      run.scenario.flaws.length === 0 &&
      isRight(run) &&
      isRight(before) &&
      run.trace.steps('in-transit').length > 0
      ? 'A payment only moves money between accounts and channels, and the snapshot records both, so the total stays the same.'
      : undefined;
  if (change.name !== 'network.fifo' || run.trace.streams) return undefined;
  const { trace } = change.now ? before : run;
  if (eventsOfKind(trace, 'lost').length > 0) return undefined;
  const send = firstOvertaker(trace);
  if (send === undefined)
    return 'Even without FIFO channels, no payment overtakes a marker in this run, and no marker overtakes a payment.';
  const [fast, slow] = trace.word(send) === 'Marker' ? ['marker', 'payment'] : ['payment', 'marker'];
  const link = `from ${trace.lanes[trace.from(send)]} to ${trace.lanes[trace.to(send)]}`;
  return change.now
    ? `The ${fast} ${link} can no longer overtake a ${slow}, so each marker separates earlier payments from later ones.`
    : `A ${fast} ${link} overtakes a ${slow}, so the marker no longer separates earlier payments from later ones.`;
}

function isRight({ world }: FinishedRun): boolean {
  return allTotals(world).every((one) => one.isFinished && one.inAccounts + one.inChannels === one.money);
}

/** The send event of the first message that overtakes one of the other type on its channel. */
function firstOvertaker(trace: Trace): EventId | undefined {
  const inFlight = new Set<EventId>();
  for (let id = 0; id < trace.length; id++) {
    if (trace.kind(id) === 'send') inFlight.add(id);
    if (trace.kind(id) !== 'receive') continue;
    const send = trace.cause(id);
    const isOvertaken = (other: EventId) =>
      other < send &&
      trace.word(other) !== trace.word(send) &&
      trace.from(other) === trace.from(send) &&
      trace.to(other) === trace.to(send);
    if (inFlight.delete(send) && [...inFlight].some(isOvertaken)) return send;
  }
  return undefined;
}
