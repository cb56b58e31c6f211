/** The moments of reliability and flow control: what an end has just learnt, and what it does about it. */

import type {
  EventId,
  FocusSpec,
  ProcessId,
  RunSoFar,
  Scenario,
  Telling,
  Trace,
  TraceEvent,
  World,
} from '../../../core/sim/define.ts';
import { stateIn, withStatus } from '../../../core/sim/define.ts';
import { findMessages } from '../../../story/find-messages.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { hasJustResumed } from '../../common/past-events.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { bytes, messageAt, stepOf, stepsIn, type TcpStep, type WindowReason } from '../algorithm/messages.ts';
import { isIntact, type Segment } from '../algorithm/segment.ts';
import { distance } from '../algorithm/sequence.ts';
import { peerOf } from '../claims/segment-origins.ts';
import { relativeCaption } from '../figures/scene-caption.ts';
import { tellBreakdown, tellReopening } from './breakdown-tell.ts';
import { lastAcks, lostSegment, lostWindowUpdate, oldestSegment, roomOf } from './segment-focus.ts';

/** Each segment answers an earlier one, so the whole chain would reach back to the handshake. */
const LAST: FocusSpec = { chain: 1 };

export function tellReliability(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  past: Trace,
): Telling | undefined {
  const step = stepOf(event);
  const run = { scenario, trace: past };
  const trouble = tellBreakdown(event) ?? tellReopening(event, past) ?? ofFault(event, run);
  if (step === undefined || trouble !== undefined) return trouble;
  const { process, name, detail } = step;
  switch (name) {
    case 'accept': {
      const now = `bytes ${detail.from}–${detail.to}`;
      const told = { phrases: { now }, focus: LAST };
      if (detail.held)
        return {
          ...told,
          text: `${process} holds ${now} back, because earlier bytes are missing. It repeats its last ack.`,
          title: 'A gap',
        };
      const met = stepsIn('meet', past, { process, latest: 1 })[0]?.id ?? 0;
      const earlier = stepsIn('accept', past, { process, latest: 20 }).filter(({ id }) => id > met);
      if (earlier.some((one) => one.detail.held && one.detail.from === detail.to + 1))
        return {
          ...told,
          text: `${process} gets ${now}, which fill a gap. Now it can read the bytes that waited behind them.`,
          title: 'The gap is filled',
        };
      return {
        ...told,
        text: `${process} gets ${now} in order. Its acknowledgement (ack) names the next byte that it expects.`,
        title: 'Bytes arrive',
      };
    }
    case 'discard': {
      if (detail.reason === 'duplicate')
        return {
          text: `${process} already has the bytes of this segment, so it discards them.`,
          title: 'A duplicate',
          focus: LAST,
        };
      return detail.reason === 'checksum' ? ofWrongChecksum(process, detail.seq) : undefined;
    }
    case 'deliver':
      return ofCorruptedRead(step, scenario);
    case 'window': {
      const told = ofRetransmission(event, detail.reason, world, run);
      // On a corrupting line the checksum is the point.
      return told && { ...told, weight: scenario.faults.some(({ kind }) => kind === 'corrupt') ? 'turn' : 'key' };
    }
    default:
      return undefined;
  }
}

function ofWrongChecksum(process: ProcessId, seq: number): Telling {
  const fault = 'A segment was corrupted on the way';
  return {
    text: `${fault}, so its checksum is wrong. ${process} discards it, as if it had been lost.`,
    title: 'Wrong checksum',
    weight: 'key',
    phrases: { fault },
    focus: { ...LAST, fault: { type: 'Data', where: (segment: Segment) => segment.seq === seq } },
  };
}

function ofCorruptedRead(
  { process, detail: { from, data } }: Extract<TcpStep, { name: 'deliver' }>,
  { flaws }: Scenario,
): Telling | undefined {
  const place = data.indexOf('#');
  if (place < 0 || !flaws.includes('no-checksum')) return undefined;
  const fault = `Byte ${from + place} was corrupted on the way`;
  const where = (segment: Segment) => !isIntact(segment) && data.includes(segment.data);
  const corrupted = { type: 'Data', to: process, where };
  return {
    text: `${fault}. ${process} does not verify the checksum, so its application reads data that nobody wrote.`,
    title: 'Wrong data is read',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 0, effects: false, counted: corrupted, fault: corrupted },
  };
}

function ofRetransmission(
  event: TraceEvent,
  reason: WindowReason,
  world: () => World,
  run: RunSoFar,
): Telling | undefined {
  const isTimeout = reason === 'timeout';
  const end = isTimeout || reason === 'fast-retransmit' ? stateIn(tcpProcess, world(), event.process) : undefined;
  if (end === undefined) return undefined;
  const { id, send, total } = end;
  const { at } = event;
  const odd = isTimeout && tellOddTimeout(event, world(), run);
  if (odd) return { text: `${odd} It sends its oldest unacknowledged segment again.`, title: 'Timeout', focus: LAST };
  const oldest = oldestSegment(end);
  const focus = {
    ...LAST,
    effects: false,
    key: 'Data',
    also: [
      { ...oldest, until: at - 1 },
      { ...oldest, since: at },
    ],
  };
  const now = 'sends that segment again';
  const named = send.una === 0 ? 'the SYN' : send.una > total ? 'the FIN' : `byte ${send.una}`;
  // After a pause, later acks of the same instant may have moved on.
  const first = hasJustResumed(run.trace, event.process) ? 'the same byte' : named;
  const isLost = lostSegment(run.trace, { ...oldest, until: at - 1 }) !== undefined;
  const [original = Infinity] = findMessages(run.trace, { ...oldest, until: at - 1 });
  const lostAcks = [lostSegment(run.trace, { type: 'ACK', to: id }) ?? -1].filter((ack) => !isLost && ack > original);
  const loss = isLost ? 'A segment was lost' : lostAcks.length > 0 ? 'An ack was lost' : undefined;
  return isTimeout
    ? {
        text: `${loss ? `${loss}. ` : ''}No ack for ${first} has come before the timeout, so ${id} ${now}.`,
        title: 'Timeout',
        phrases: { now, fault: loss ?? 'No ack' },
        focus: { ...focus, sends: lostAcks },
      }
    : {
        text: `Three duplicate acks ask for ${first}, so ${id} takes it for lost. It ${now}, without waiting for a timeout.`,
        title: 'Fast retransmit',
        phrases: { now, fault: 'takes it for lost' },
        focus: { ...focus, sends: lastAcks(run.trace, run.trace.lane(event.id), 3) },
      };
}

export function ofFault(event: TraceEvent, run: RunSoFar): Telling | undefined {
  if (event.kind === 'lost') return event.reason === 'dropped' ? ofLoss(run.trace.cause(event.id), run) : undefined;
  const fault = event.kind === 'fault' && event.phase === 'begin' ? run.scenario.faults[event.fault] : undefined;
  return fault?.kind === 'corrupt'
    ? { text: `From now on, the line changes some of the bytes that ${fault.process} sends.`, title: 'A noisy line' }
    : undefined;
}

function ofLoss(send: EventId, run: RunSoFar): Telling | undefined {
  const message = messageAt(run.trace, send);
  if (message === undefined) return undefined;
  const { type, payload } = message;
  const ack =
    run.scenario.protocol === 'tcp-flow' ? `The ack that reports room for ${bytes(roomOf(payload))}` : 'An ack';
  const subject =
    type === 'Data'
      ? `The segment with ${relativeCaption(send, run, false)}`
      : type === 'ACK'
        ? ack
        : `The ${type} segment`;
  const fault = `${subject} is lost`;
  return {
    text: `${fault}. The network tells neither end.`,
    title: type === 'ACK' ? 'An ack is lost' : 'A segment is lost',
    phrases: { fault },
    focus: LAST,
  };
}

export function tellFlow(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'receive') return event.type === 'ACK' ? ofAck(event, world, past) : undefined;
  const step = stepOf(event);
  const run = { scenario, trace: past };
  const trouble = tellBreakdown(event) ?? tellReopening(event, past) ?? ofFault(event, run);
  if (step === undefined || trouble !== undefined) return trouble;
  const { process, name, detail } = step;
  switch (name) {
    case 'window':
      return ofRetransmission(event, detail.reason, world, run);
    case 'accept':
      return {
        text: `${process} puts ${detail.from === detail.to ? 'byte ' : `bytes ${detail.from}–`}${detail.to} into its buffer. Its ack reports how much room is left.`,
        title: 'Bytes arrive',
        focus: LAST,
      };
    case 'segment': {
      if (detail.probe) return ofProbe(process, past);
      if (detail.length > 0 && scenario.flaws.includes('ignore-the-window')) return ofOverrun(step, world());
      const before = stepsIn('segment', past, { process, latest: 2 }).at(-2)?.detail;
      if (detail.flags !== 'ACK' || before?.flags !== 'ACK' || roomOf(detail) === 0 || roomOf(before) !== 0)
        return undefined;
      const now = `room for ${bytes(roomOf(detail))}`;
      return {
        text: `The application of ${process} has read from the buffer, so an ack reports ${now}.`,
        title: 'Room again',
        phrases: { now },
        focus: LAST,
      };
    }
    case 'discard':
      return detail.reason === 'outside the window'
        ? {
            text: `The segment is outside the buffer of ${process}, which discards it.`,
            title: 'Discarded',
            focus: LAST,
          }
        : undefined;
    case 'deliver': {
      if (stepsIn('accept', past, { process, latest: 1 })[0]?.at === event.at) return undefined;
      const text = `The application of ${process} reads ${bytes(detail.to - detail.from + 1)}.`;
      const end = stateIn(tcpProcess, world(), process);
      return end?.reads && end.receive.edge === end.receive.next && end.receive.fin === undefined
        ? {
            text: `${process} has room for ${bytes(end.settings.buffer - end.receive.unread.length)} again, but leaves its report at room 0. If it reported so little, ${peerOf(scenario, process)} would send tiny segments.`,
            title: 'Too little room',
            weight: stateIn(tcpProcess, world(), end.peer ?? '')?.send.una === end.receive.next ? 'key' : 'detail',
            phrases: { now: 'room 0' },
            focus: { also: [{ type: 'ACK', from: process }] },
          }
        : { text, title: 'A read', weight: 'detail', focus: LAST };
    }
    default:
      return undefined;
  }
}

function ofProbe(process: ProcessId, past: Trace): Telling {
  const now = 'sends a probe';
  const told = { title: 'A probe', weight: 'key' } as const;
  const lost = lostWindowUpdate(past, process);
  if (lost === undefined) {
    const text = `${process} still waits for room. It ${now} to ask, in case an ack was lost.`;
    return { ...told, text, phrases: { now }, focus: LAST };
  }
  const fault = 'The ack that reported new room was lost';
  const text = `${fault}, so ${process} still sees a window of 0. Instead of waiting for ever, it ${now} to ask again.`;
  return { ...told, text, phrases: { now, fault }, focus: { ...LAST, sends: [lost] } };
}

function ofOverrun({ process, detail }: Extract<TcpStep, { name: 'segment' }>, world: World): Telling | undefined {
  const end = stateIn(tcpProcess, world, process);
  if (end === undefined || end.send.una === 0) return undefined;
  const first = distance(end.send.iss, detail.seq, end.space);
  if (first > end.send.edge || first + detail.length <= end.send.edge) return undefined;
  const phrases = {
    now: `room only up to byte ${end.send.edge - 1}`,
    fault: `sends bytes ${first}–${first + detail.length - 1}`,
  };
  const beyond = { type: 'Data', from: process, where: ({ seq }: Segment) => seq === detail.seq };
  return {
    text: `${end.peer} has reported ${phrases.now}. ${process} ignores this window and ${phrases.fault}, which may not fit into the buffer.`,
    title: 'Beyond the window',
    weight: 'harm',
    phrases,
    focus: { ...LAST, effects: false, also: [beyond], fault: beyond, key: 'Data' },
  };
}

function ofAck(
  { id, process = '', from }: Extract<TraceEvent, { kind: 'receive' }>,
  world: () => World,
  past: Trace,
): Telling | undefined {
  if (roomOf(messageAt(past, past.cause(id))?.payload) !== 0) return undefined;
  const end = stateIn(tcpProcess, world(), process);
  if (end === undefined || end.send.edge > end.send.una || end.send.una > end.total) return undefined;
  const receiver = stateIn(tcpProcess, world(), from);
  if (receiver?.receive.unread.length !== end.settings.buffer || withStatus(world(), 'up', [from]).length === 0)
    return {
      text: `An ack of ${from} reports room 0, so ${process} must not send.`,
      title: `${process} must stop`,
      focus: LAST,
    };
  const phrases = { fault: 'its buffer is full', now: 'reports room 0' };
  const isFirst = stepsIn('deliver', past, { process: from, latest: 1 }).length === 0;
  return {
    text: `${from} reads too slowly, so ${phrases.fault}. Its ack ${phrases.now}, and ${process} must stop sending.`,
    title: `${process} must stop`,
    weight: isFirst ? 'key' : 'turn',
    phrases,
    focus: { chain: 2 },
  };
}
