/** The moments of reliability and flow control: what an end has just learnt, and what it does about it. */

import { say } from '#say';
import { hasJustResumed } from '../../common/recent-history.ts';
import { type AtArrival, type AtStep, inMs, narration, type Occasion, stateIn, type Telling } from '../../toolkit.ts';
import { seemsLost } from '../algorithm/acknowledging.ts';
import { checksumMatches } from '../algorithm/handle-segment.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import {
  type Accepted,
  bytes,
  type Delivered,
  type messages,
  type Resized,
  type Sent,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { isEarly } from '../algorithm/receiving.ts';
import { isIntact, type Segment } from '../algorithm/segment.ts';
import { obeysWindow, reportsRoom, usableWindow } from '../algorithm/sending.ts';
import { distance } from '../algorithm/sequence.ts';
import { nextTimeout, timeout } from '../algorithm/timing.ts';
import { lastAcks, lostSegment, lostWindowUpdate, oldestSegment } from './segment-focus.ts';
import { LAST, ofAbort, ofQuiet, TROUBLE, tellDuplicates } from './tell-trouble.ts';

export const tellReliability = narration<typeof messages, typeof steps>({
  steps: {
    accept: ofBytes,
    deliver: ofCorruptedRead,
    rtt: ofLimitedTimeout,
    abort: ofAbort,
    discard(at) {
      const { reason, seq } = at.detail;
      if (reason === 'checksum') return ofWrongChecksum(at, seq);
      const text = say`${at.who} already has the bytes of this segment, so it discards them.`;
      return reason === 'duplicate'
        ? {
            text,
            title: 'A duplicate',
            assumes: [isEarly],
            plain: say`${at.who} takes a segment for a duplicate, and discards it.`,
            focus: LAST,
          }
        : ofQuiet(at);
    },
    window(at) {
      const telling = ofRetransmission(at);
      // On a corrupting line the checksum is the point.
      return (
        telling && { ...telling, weight: at.scenario.faults.some(({ kind }) => kind === 'corrupt') ? 'turn' : 'key' }
      );
    },
  },
  events: TROUBLE,
});

/** Why a changed rule's result is not the timeout. */
function ofLimitedTimeout({
  who,
  decided,
  detail: { sample, rto },
}: AtStep<{ readonly sample: number; readonly rto: number }>): Telling | undefined {
  const decision = decided(timeout);
  if (!decision?.departs || decision.result === rto) return undefined;
  const limit = decision.result < rto ? 'minimum' : 'maximum';
  const text = say`${who} measures a round trip of ${inMs(sample)}. Its timeout is ${inMs(rto)}, the ${limit} in the settings.`;
  return { text, title: `The ${limit} timeout`, weight: 'detail', despite: [timeout], focus: LAST };
}

function ofBytes({ who, past, decided, detail }: AtStep<Accepted>): Telling {
  const now = say`bytes ${detail.from}–${detail.to}`;
  const marks = { focus: LAST };
  if (detail.held) {
    const text = say`${who} holds <now>${now}</now> back, because earlier bytes are missing. It repeats its last ack.`;
    return { ...marks, text, title: 'A gap', rule: isEarly };
  }
  if (decided(isEarly)?.departs) {
    const text = say`${who} passes <now>${now}</now> on to its application, although earlier bytes are missing.`;
    return { ...marks, text, title: 'A gap is skipped', weight: 'key', rule: isEarly, despite: [isEarly] };
  }
  const met = stepsIn('meet', past, { process: who, latest: 1 })[0]?.id ?? 0;
  const earlier = stepsIn('accept', past, { process: who, latest: 20 }).filter(({ id }) => id > met);
  if (earlier.some((one) => one.detail.held && one.detail.from === detail.to + 1)) {
    const text = say`${who} gets <now>${now}</now>, which fill a gap. Now it can read the bytes that waited behind them.`;
    return { ...marks, text, title: 'The gap is filled' };
  }
  const text = say`${who} gets <now>${now}</now> in order. Its acknowledgement (ack) names the next byte that it expects.`;
  return { ...marks, text, title: 'Bytes arrive' };
}

function ofWrongChecksum({ who, decided }: Occasion, seq: number): Telling {
  if (decided(checksumMatches)?.departs)
    return {
      text: say`${who} discards an intact segment.`,
      title: 'Discarded',
      despite: [checksumMatches],
      focus: LAST,
    };
  return {
    text: say`<fault>A segment was corrupted on the way</fault>, so its checksum is wrong. ${who} discards it, as if it had been lost.`,
    title: 'Wrong checksum',
    weight: 'key',
    rule: checksumMatches,
    focus: { ...LAST, fault: { type: 'Data', where: (segment: Segment) => segment.seq === seq } },
  };
}

function ofCorruptedRead({ who, departed, detail: { from, data } }: AtStep<Delivered>): Telling | undefined {
  const place = data.indexOf('#');
  if (place < 0 || !departed(checksumMatches, who)) return undefined;
  const fault = say`Byte ${from + place} was corrupted on the way`;
  const corrupted = { type: 'Data', to: who, where: (one: Segment) => !isIntact(one) && data.includes(one.data) };
  return {
    text: say`<fault>${fault}</fault>. ${who} does not verify the checksum, so its application reads data that nobody wrote.`,
    title: 'Wrong data is read',
    plain: say`${fault}, and the application of ${who} reads it.`,
    weight: 'harm',
    focus: { chain: 0, effects: false, counted: corrupted, fault: corrupted },
  };
}

function ofRetransmission({
  who,
  event,
  past,
  world,
  decided,
  detail: { reason },
}: AtStep<Resized>): Telling | undefined {
  const end = reason === 'timeout' || reason === 'fast-retransmit' ? stateIn(tcpProcess, world(), who) : undefined;
  if (end === undefined) return undefined;
  const { send, total } = end;
  const original = { ...oldestSegment(end), until: event.at - 1 };
  const focus = { ...LAST, effects: false, key: 'Data', also: [original, { ...oldestSegment(end), since: event.at }] };
  const now = say`sends that segment again`;
  const named = send.una === 0 ? 'the SYN' : send.una > total ? 'the FIN' : say`byte ${send.una}`;
  // After a pause, later acks of the same instant may have moved on.
  const first = hasJustResumed(past, who) ? 'an earlier byte' : named;
  if (reason === 'timeout') {
    const loss = lostSegment(past, original) === undefined ? undefined : say`A segment was lost`;
    const text = say`${loss ? say`<fault>${loss}</fault>. No ack` : say`<fault>No ack</fault>`} for ${first} has come before the timeout, so ${who} <now>${now}</now>.`;
    return {
      text,
      title: 'Timeout',
      despite: [nextTimeout, usableWindow, obeysWindow],
      focus,
    };
  }
  const { duplicates = 0 } = decided(seemsLost)?.facts ?? {};
  return {
    text: say`${tellDuplicates(duplicates, 'ack')} ${duplicates === 1 ? 'asks' : 'ask'} for ${first}, so ${who} <fault>takes it for lost</fault>. It <now>${now}</now>, without waiting for a timeout.`,
    title: 'Fast retransmit',
    rule: seemsLost,
    despite: [seemsLost, obeysWindow],
    focus: { ...focus, sends: lastAcks(past, who, Math.min(duplicates, 3)) },
  };
}

export const tellFlow = narration<typeof messages, typeof steps>({
  arrivals: { ACK: ofClosedWindow },
  steps: {
    window: ofRetransmission,
    abort: ofAbort,
    deliver: ofRead,
    segment: (at) => (at.detail.probe ? ofProbe(at) : at.detail.length > 0 ? ofOverrun(at) : ofRoom(at)),
    accept: ({ who, detail: { from, to } }) => ({
      text: say`${who} puts ${from === to ? 'byte ' : say`bytes ${from}–`}${to} into its buffer. Its ack reports how much room is left.`,
      despite: [usableWindow, obeysWindow],
      plain: say`${who} puts ${bytes(to - from + 1)} into its buffer.`,
      title: 'Bytes arrive',
      focus: LAST,
    }),
    discard: (at) =>
      at.detail.reason === 'outside the window'
        ? {
            text: say`The segment is outside the buffer of ${at.who}, which discards it.`,
            assumes: [reportsRoom],
            plain: say`The segment is outside the window that ${at.who} has reported, and is discarded.`,
            title: 'Discarded',
            focus: LAST,
          }
        : ofQuiet(at),
  },
  events: TROUBLE,
});

function ofRoom({ who, past, detail }: AtStep<Sent>): Telling | undefined {
  const before = stepsIn('segment', past, { process: who, latest: 2 }).at(-2)?.detail;
  if (detail.flags !== 'ACK' || before?.flags !== 'ACK' || detail.window === 0 || before.window !== 0) return undefined;
  const text = say`The application of ${who} has read from the buffer, so an ack reports <now>room for ${bytes(detail.window)}</now>.`;
  return { text, title: 'Room again', despite: [reportsRoom], focus: LAST };
}

function ofRead({ who, world, decided }: Occasion): Telling | undefined {
  const report = decided(reportsRoom);
  const end = report?.result === false ? stateIn(tcpProcess, world(), who) : undefined;
  if (!report || !end?.reads || end.receive.edge !== end.receive.next || end.receive.fin !== undefined)
    return undefined;
  return {
    text: say`${who} has room for ${bytes(report.facts.freed)} again, but leaves its report at <now>room 0</now>. If it reported so little, ${end.peer} would send tiny segments.`,
    title: 'Too little room',
    plain: say`${who} has room for ${bytes(report.facts.freed)} again, but leaves its report at room 0.`,
    weight: stateIn(tcpProcess, world(), end.peer)?.send.una === end.receive.next ? 'key' : 'detail',
    rule: reportsRoom,
    focus: { also: [{ type: 'ACK', from: who }] },
  };
}

function ofProbe({ who, past }: Occasion): Telling {
  const now = say`sends a probe`;
  const probe = { title: 'A probe', weight: 'key' } as const;
  const lost = lostWindowUpdate(past, who);
  if (lost === undefined) {
    const text = say`${who} still waits for room. It <now>${now}</now> to ask, in case an ack was lost.`;
    return { ...probe, text, focus: LAST };
  }
  const text = say`<fault>The ack that reported new room was lost</fault>, so ${who} still sees a window of 0. Instead of waiting for ever, it <now>${now}</now> to ask again.`;
  return { ...probe, text, focus: { ...LAST, sends: [lost] } };
}

function ofOverrun({ who, world, departed, detail }: AtStep<Sent>): Telling | undefined {
  const end = (departed(obeysWindow, who) ?? departed(usableWindow, who)) && stateIn(tcpProcess, world(), who);
  if (end === undefined || end.send.una === 0) return undefined;
  const first = distance(end.send.iss, detail.seq, end.space);
  if (first > end.send.edge || first + detail.length <= end.send.edge) return undefined;
  const now = say`room only up to byte ${end.send.edge - 1}`;
  const fault = say`sends bytes ${first}–${first + detail.length - 1}`;
  const beyond = { type: 'Data', from: who, where: ({ seq }: Segment) => seq === detail.seq };
  return {
    text: say`${end.peer} has reported <now>${now}</now>. ${who} ignores this window and <fault>${fault}</fault>, which may not fit into the buffer.`,
    title: 'Beyond the window',
    despite: [usableWindow, obeysWindow],
    weight: 'harm',
    rule: usableWindow,
    focus: { ...LAST, effects: false, also: [beyond], fault: beyond, key: 'Data' },
  };
}

function ofClosedWindow({ who, from, payload, world, past, departed }: AtArrival<Segment>): Telling | undefined {
  const end = payload.window === 0 ? stateIn(tcpProcess, world(), who) : undefined;
  if (end === undefined || end.send.edge > end.send.una || end.send.una > end.total) return undefined;
  if (departed(obeysWindow, who)) return undefined;
  const stop = { title: `${who} must stop`, why: say`An ack of ${from} reports room 0.`, rule: usableWindow };
  if (stateIn(tcpProcess, world(), from)?.receive.unread.length !== end.settings.buffer)
    return { ...stop, text: say`An ack of ${from} reports room 0, so ${who} must not send.`, focus: LAST };
  const text = say`${from} reads too slowly, so <fault>its buffer is full</fault>. Its ack <now>reports room 0</now>, and ${who} must stop sending.`;
  const isFirst = stepsIn('deliver', past, { process: from, latest: 1 }).length === 0;
  return { ...stop, text, weight: isFirst ? 'key' : 'turn', focus: { chain: 2 } };
}
