/** Losses and broken connections, which the four protocols tell alike. */

import { say, type Words } from '#say';
import { hasSince } from '../../common/recent-history.ts';
import { type AtEvent, type AtStep, count, type Telling, triggeringMessage } from '../../toolkit.ts';
import { acknowledgesSyn, resetCounts } from '../algorithm/handle-segment.ts';
import { quietTime } from '../algorithm/lifecycle.ts';
import { bytes, messageAt, stepsIn } from '../algorithm/messages.ts';
import { peerOf } from '../claims/segment-origins.ts';
import { relativeCaption } from '../figures/scene-caption.ts';

/** Each segment answers an earlier one, so the whole chain would reach back to the handshake. */
export const LAST = { chain: 1 };

export type WithReason = AtStep<{ readonly reason: string }>;

export function ofReset({ who, event }: AtEvent<'send'>): Telling | undefined {
  if (event.type !== 'RST') return undefined;
  const text = say`${who} gets a segment that fits none of its connections, and refuses it with <fault>RST</fault>, a reset.`;
  return {
    text,
    title: 'Reset',
    plain: say`${who} refuses a segment with RST, a reset.`,
    focus: LAST,
  };
}

export function ofAbort(at: WithReason): Telling {
  return ofHalfOpen(at) ?? ofPlainAbort(at);
}

function ofHalfOpen({ who, event, past, scenario, detail }: WithReason): Telling | undefined {
  const peer = peerOf(scenario, who) ?? who;
  const [met] = stepsIn('meet', past, { process: who, latest: 1 });
  const untilReset = past.prefix(triggeringMessage(past, event.id) ?? 0);
  if (detail.reason !== 'reset' || !met || !hasSince(untilReset, peer, 'crash', met.id)) return undefined;
  const text = say`${peer} forgot the connection in a crash, while ${who} still had it. ${peer} has answered with <fault>RST, a reset</fault>, so ${who} aborts it too.`;
  return {
    text,
    title: `${who} aborts`,
    why: say`${peer} forgot the connection in a crash, and resets it.`,
    weight: 'harm',
    despite: [quietTime],
    focus: { chain: 3 },
  };
}

function ofPlainAbort({ who, detail }: WithReason): Telling {
  const cause = detail.reason === 'no answer' ? say`has no answer to its last try` : say`gets a reset`;
  return {
    text: say`${who} ${cause}, so it aborts the connection.`,
    title: `${who} aborts`,
    why: say`It ${cause}.`,
    weight: 'harm',
    despite: [acknowledgesSyn, resetCounts, quietTime],
    focus: LAST,
  };
}

export function ofQuiet({ who, detail }: WithReason): Telling | undefined {
  if (detail.reason !== 'quiet') return undefined;
  const text = say`${who} ignores a segment. After a restart or an abort, it stays quiet for two segment lifetimes.`;
  const plain = say`${who} ignores a segment. It is still quiet after a restart or an abort.`;
  return {
    text,
    title: `${who} stays quiet`,
    why: 'It has restarted or aborted less than two segment lifetimes ago.',
    assumes: [quietTime],
    plain,
    focus: LAST,
  };
}

export function tellDuplicates(duplicates: number | undefined, noun: string): Words {
  return duplicates === 3 ? say`Three duplicate ${noun}s` : count(duplicates ?? 0, `duplicate ${noun}`);
}

function ofLoss({ event, past, scenario }: AtEvent<'lost'>): Telling | undefined {
  const send = past.cause(event.id);
  const message = event.reason === 'dropped' ? messageAt(past, send) : undefined;
  if (message === undefined) return undefined;
  const { type, payload } = message;
  let subject: Words = say`The ${type} segment`;
  if (type === 'Data') subject = say`The segment with ${relativeCaption(send, { scenario, trace: past }, false)}`;
  if (type === 'ACK')
    subject = scenario.protocol === 'tcp-flow' ? say`The ack that reports room for ${bytes(payload.window)}` : 'An ack';
  const title = type === 'ACK' ? 'An ack is lost' : 'A segment is lost';
  return { text: say`<fault>${subject} is lost</fault>. The network tells neither end.`, title, focus: LAST };
}

function ofNoise({ event, scenario }: AtEvent<'fault'>): Telling | undefined {
  const fault = scenario.faults[event.fault];
  if (fault?.kind !== 'corrupt') return undefined;
  if (event.phase === 'end')
    return { text: say`This damage to the bytes of ${fault.process} ends.`, title: 'Damage ends' };
  if (event.phase !== 'begin') return undefined;
  return {
    text: say`From now on, the line changes some of the bytes that ${fault.process} sends.`,
    title: 'A noisy line',
  };
}

export const TROUBLE = { send: ofReset, lost: ofLoss, fault: ofNoise };
