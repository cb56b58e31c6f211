/** Finds the segments that a sentence speaks of. */
import type { EventId, MessageQuery, ProcessId, Trace } from '../../toolkit.ts';
import { fateOf, findMessages, triggeringMessage } from '../../toolkit.ts';
import { lastReceived, messageAt, stepsIn } from '../algorithm/messages.ts';
import type { Segment } from '../algorithm/segment.ts';
import type { TcpContext } from '../algorithm/state.ts';

/** The end's oldest segment that is not acknowledged. */
export function oldestSegment({ id, send, space }: TcpContext): MessageQuery {
  const where = ({ seq }: Segment) => seq === (send.iss + send.una) % space;
  return { type: ['Data', 'FIN', 'SYN', 'SYN-ACK'], from: id, where };
}

/** The latest matching segment, if it was lost. */
export function lostSegment(trace: Trace, query: MessageQuery): EventId | undefined {
  const [send] = findMessages(trace, query);
  const end = send === undefined ? undefined : fateOf(trace, send);
  return end !== undefined && trace.kind(end) === 'lost' ? send : undefined;
}

/** The latest ack to the sender, if it reported room and was lost. */
export function lostWindowUpdate(trace: Trace, sender: ProcessId): EventId | undefined {
  const send = lostSegment(trace, { type: 'ACK', to: sender });
  return send !== undefined && messageAt(trace, send)?.payload.window !== 0 ? send : undefined;
}

/** The sends of the last acks that have reached a process. */
export function lastAcks(trace: Trace, process: ProcessId, count: number): readonly EventId[] {
  if (count === 0) return [];
  const later = lastAcks(trace, process, count - 1);
  const ack = lastReceived('ACK', trace, ({ to, send }) => to === process && !later.includes(send));
  return ack ? [ack.send, ...later] : later;
}

/** Whether the event handles a segment that was sent before the SYN of the connection that its process is in. */
export function isOfOldConnection(trace: Trace, event: EventId): boolean {
  const [met] = stepsIn('meet', trace, { process: trace.lanes[trace.lane(event)] ?? '', events: event, latest: 1 });
  const syn = met && triggeringMessage(trace, met.id);
  if (syn === undefined) return false;
  const [opened] = stepsIn('open', trace, { process: trace.lanes[trace.lane(syn)] ?? '', events: syn, latest: 1 });
  return (triggeringMessage(trace, event) ?? Infinity) < (opened?.id ?? 0);
}
