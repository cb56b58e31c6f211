/** Why a connection survives a fault, or does not. */
import { say } from '#say';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  type ProcessId,
  type Tolerance,
  type Trace,
  timersOnly,
  type Why,
} from '../../../core/sim/define.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['no-checksum', 'no-retransmission', 'no-time-wait', 'ignore-the-window', 'no-probes'],
  ofClock: timersOnly,
  ofFault,
};

function ofFault(fault: Fault, { trace, hit }: FaultedRun): Why {
  if (fault.kind === 'crash' || fault.kind === 'wipe')
    return harmful(
      isConnected(trace.prefix(trace.countAt(fault.at - 1)), fault.process)
        ? say`TCP keeps a connection only in memory, so ${fault.process} forgets it.`
        : undefined,
    );
  const [send, second] = hit;
  if (send === undefined || second !== undefined) return undefined;
  const { type, payload } = messageAt(trace, send) ?? {};
  const to = trace.lanes[trace.to(send)] ?? '';
  if (fault.kind === 'duplicate' && type === 'Data') {
    const isDiscarded = stepsIn('discard', trace, { process: to }).some(
      ({ id, detail }) => id > send && detail.reason === 'duplicate' && detail.seq === payload?.seq,
    );
    return (
      isDiscarded && say`The sequence number tells ${to} that it already has these bytes, so it discards the copy.`
    );
  }
  if (fault.kind === 'duplicate' && type === 'ACK')
    return (
      isCopyIgnored(trace, send) &&
      say`The copy confirms nothing new, and ${to} suspects a loss only after three duplicate acks.`
    );
  if (type !== 'ACK' || (fault.kind !== 'drop' && fault.kind !== 'delay')) return undefined;
  const text = say`Acks are cumulative: a later one tells ${to} all that this one would have told it.`;
  return isCoveredInTime(trace, send) && text;
}

function isCopyIgnored(trace: Trace, send: EventId): boolean {
  const [, copy] = eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send);
  // A copy that finds its connection closed is answered with a reset.
  return copy !== undefined && !eventsOfKind(trace, 'send').some((id) => trace.cause(id) === copy);
}

function isConnected(past: Trace, process: ProcessId): boolean {
  const [last] = stepsIn('state', past, { process, latest: 1 });
  if (last === undefined || ['CLOSED', 'LISTEN', 'TIME-WAIT'].includes(last.detail.state)) return false;
  return !eventsOfKind(past, 'crash').some((id) => id > last.id && past.lanes[past.lane(id)] === process);
}

/** Whether a later ack of the same end arrives first, and before the other end times out. */
function isCoveredInTime(trace: Trace, send: EventId): boolean {
  const next = eventsOfKind(trace, 'receive').find(
    (id) => trace.cause(id) >= send && trace.from(id) === trace.from(send),
  );
  if (next === undefined || trace.cause(next) === send || !['ACK', 'Data', 'FIN'].includes(trace.word(next)))
    return false;
  return !eventsOfKind(trace, 'timer').some(
    (id) =>
      id > send && id < next && trace.lane(id) === trace.to(send) && ['retransmit', 'persist'].includes(trace.word(id)),
  );
}
