/** The sentences of opening and closing a connection. */

import { say } from '#say';
import { hasSince, isCausedByTimer } from '../../common/recent-history.ts';
import type { AtEvent, AtStep, Occasion, ProcessId, Telling, Trace } from '../../toolkit.ts';
import { inMs, joined, narration, triggeringMessage, whyUnanswered } from '../../toolkit.ts';
import { acknowledgesSyn } from '../algorithm/handle-segment.ts';
import { timeWait } from '../algorithm/lifecycle.ts';
import { type Accepted, type messages, type Sent, type steps, stepsIn } from '../algorithm/messages.ts';
import { peerOf } from '../claims/segment-origins.ts';
import { isOfOldConnection, lostSegment } from './segment-focus.ts';
import { LAST, ofAbort, ofQuiet, ofReset } from './tell-trouble.ts';

const ARRIVAL = { ...LAST, effects: false };

export const tellConnection = narration<typeof messages, typeof steps>({
  steps: {
    segment: ofRepetition,
    accept: ofData,
    discard: ofQuiet,
    abort: ofAbort,
    state(at) {
      const telling = ofState(at);
      return telling && { focus: LAST, ...telling };
    },
  },
  events: {
    send(at) {
      const telling = ofLateSegment(at) ?? ofReset(at);
      return telling && { ...telling, weight: 'key' };
    },
  },
});

function ofRepetition(at: AtStep<Sent>): Telling | undefined {
  const { who, event, past, detail } = at;
  if (!detail.again && !isCausedByTimer(past, event.id, 'retransmit')) return undefined;
  const what = detail.length > 0 ? 'data' : detail.flags === 'SYN ACK' ? 'SYN-ACK' : detail.flags.split(' ')[0];
  const reason = whyUnanswered(at);
  const text = joined([say`${who} has no acknowledgement for its ${what}, and sends it again.`, reason?.why]);
  return { ...reason, text, title: 'Sent again', weight: 'key', focus: LAST };
}

function ofData({ who, event, past, scenario, departed, detail: { from, to } }: AtStep<Accepted>): Telling {
  if (!isOfOldConnection(past, event.id))
    return {
      text: say`${who} accepts bytes ${from} to ${to}.`,
      title: 'Data arrives',
      weight: 'detail',
      focus: ARRIVAL,
    };
  const peer = peerOf(scenario, who);
  const text = joined([
    departed(timeWait, peer)?.result === 0 && say`${peer} opened a new connection without TIME-WAIT.`,
    say`<now>A late segment of the old connection</now> arrives, and ${who} accepts it as new data.`,
  ]);
  return { text, title: 'Old data is accepted', despite: [timeWait], weight: 'harm', focus: ARRIVAL };
}

/** The two things that TIME-WAIT is for. */
function ofLateSegment({ who, event, past, scenario }: AtEvent<'send'>): Telling | undefined {
  const trigger = triggeringMessage(past, event.id);
  if (trigger === undefined) return undefined;
  const peer = peerOf(scenario, who) ?? who;
  const exchange = `${past.word(trigger)} ${event.type}`;
  const isWaiting = (process: ProcessId) => {
    const [last] = stepsIn('state', past, { process, latest: 1 });
    return last?.detail.state === 'TIME-WAIT' && !hasSince(past, process, 'crash', last.id);
  };
  if (exchange === 'Data RST' && isWaiting(peer)) {
    const text = say`<now>A late segment</now> arrives after the close. ${peer} is still in TIME-WAIT, so no new connection can take it for its own. ${who} <fault>refuses it with RST</fault>.`;
    return { text, title: 'A late segment', focus: LAST };
  }
  if (exchange === 'FIN RST' && hasLeftTimeWait(past, who)) {
    const fault = say`refuses it with RST`;
    const text = say`A FIN arrives after TIME-WAIT has ended. ${who} has forgotten the connection, and <fault>${fault}</fault>, a reset.`;
    return {
      text,
      title: 'TIME-WAIT is over',
      assumes: [timeWait],
      plain: say`${who} gets a FIN, and ${fault}.`,
      focus: LAST,
    };
  }
  if (exchange !== 'FIN ACK' || !isWaiting(who)) return undefined;
  const lost = lostSegment(past, { type: 'ACK', from: who, until: past.at(trigger) });
  if (lost === undefined) return undefined;
  const text = say`<fault>The last ACK was lost</fault>, so ${peer} has repeated its FIN. ${who} is still in TIME-WAIT, and can <now>acknowledge it again</now>.`;
  return { text, title: 'TIME-WAIT answers', focus: { ...LAST, sends: [lost], key: 'ACK' } };
}

function hasLeftTimeWait(past: Trace, process: ProcessId): boolean {
  const states = stepsIn('state', past, { process, latest: 3 });
  const last = states.findLast(({ detail }) => detail.state !== 'CLOSED' && detail.state !== 'LISTEN');
  return last?.detail.state === 'TIME-WAIT' && last !== states.at(-1) && !hasSince(past, process, 'crash', last.id);
}

function ofOpen({ who, event, past, scenario }: Occasion): Telling {
  const peer = peerOf(scenario, who) ?? who;
  const states = stepsIn('state', past, { process: peer, latest: 3 });
  const opened = states.findLast(({ detail }) => detail.state === 'SYN-SENT');
  const open = {
    rule: acknowledgesSyn,
    plain: say`${who} takes the handshake for complete, and opens its end.`,
    focus: ARRIVAL,
  };
  if (
    opened === undefined ||
    hasSince(past, peer, 'crash', opened.id) ||
    states.at(-1)?.detail.state !== 'ESTABLISHED'
  ) {
    const text = say`The SYN of ${who} is acknowledged, so <settled>its end is open</settled>. Only now may it send data.`;
    return { ...open, text, title: `${who} is open` };
  }
  const settled = say`The connection is open`;
  const text = say`<settled>${settled}</settled>, ${inMs(event.at - opened.at, 0)} after the first SYN. Each end chose a start number (seq), and the other confirmed it (ack = seq + 1).`;
  return { ...open, text, title: 'Handshake done', assumes: [acknowledgesSyn], weight: 'key' };
}

function ofSyn({ who, past }: Occasion): Telling {
  const [before] = stepsIn('state', past, { process: who, latest: 2 });
  if (before?.detail.state !== 'SYN-SENT')
    return { text: say`${who} got SYN. It acknowledges it and sends a SYN of its own.`, title: 'SYN-ACK' };
  const text = say`${who} gets a SYN while it waits for the answer to its own. It replies with SYN-ACK: the two attempts become one connection.`;
  const focus = { ...ARRIVAL, effectsOnTimeline: true, also: [{ type: 'SYN' }], key: 'SYN' };
  return { text, title: 'The SYNs cross', weight: 'key', focus };
}

/** What it means to enter a state, by its name in RFC 9293. */
function ofState(at: AtStep<{ readonly state: string }>): Telling | undefined {
  const { who } = at;
  switch (at.detail.state) {
    case 'SYN-SENT':
      return {
        text: say`${who} sends SYN to open a connection. No data can travel before the answer is back.`,
        title: 'SYN',
      };
    case 'SYN-RECEIVED':
      return ofSyn(at);
    case 'ESTABLISHED':
      return ofOpen(at);
    case 'FIN-WAIT-1':
      return { text: say`${who} has sent all its data and closes its direction with FIN.`, title: `${who} closes` };
    case 'FIN-WAIT-2':
      return {
        text: say`The FIN of ${who} is acknowledged. The other direction is still open.`,
        title: 'Half closed',
        weight: 'detail',
      };
    case 'CLOSE-WAIT':
      return {
        text: say`${who} got FIN, so no more data will come. Its own direction stays open until it sends a FIN too.`,
        title: 'Half closed',
      };
    case 'CLOSING':
      return {
        text: say`<now>The FINs cross</now>: each end closed before it got the other’s FIN. ${who} waits in CLOSING until its own FIN is acknowledged.`,
        title: `${who} is closing`,
        focus: { ...ARRIVAL, also: [{ type: 'FIN' }], key: 'FIN' },
        weight: 'key',
      };
    case 'LAST-ACK':
      return {
        text: say`Each direction has <now>its own FIN</now>. ${who} now closes its direction too, and waits for the last acknowledgement.`,
        title: `${who} closes`,
        focus: { also: [{ type: 'FIN', to: who }] },
      };
    case 'TIME-WAIT':
      return ofTimeWait(at);
    case 'CLOSED':
      return { text: say`The connection is closed for ${who}.`, title: 'Closed', weight: 'detail' };
    default:
      return undefined;
  }
}

function ofTimeWait({ who, decided }: Occasion): Telling {
  const { departs = false, result = 0 } = decided(timeWait) ?? {};
  if (departs && result <= 0)
    return {
      text: say`${who} does not wait until old segments are gone. A new connection may receive them.`,
      title: 'No TIME-WAIT',
      weight: 'key',
      despite: [timeWait],
    };
  return {
    text: say`${who} waits two segment lifetimes (${inMs(result, 0)}) for old segments to die out. Only then may a new connection open.`,
    plain: say`${who} waits ${inMs(result, 0)} in TIME-WAIT.`,
    title: 'TIME-WAIT',
    rule: timeWait,
  };
}
