/** The sentences of opening and closing a connection, and how the run ends. */

import { count, inMs, joined } from '../../../core/base/words.ts';
import type {
  EndedRun,
  OutcomeTelling,
  ProcessId,
  RunSoFar,
  Scenario,
  Telling,
  Trace,
  TraceEvent,
  World,
} from '../../../core/sim/define.ts';
import { eventsOfKind, tellObstacles } from '../../../core/sim/define.ts';
import { triggerOf } from '../../../story/find-messages.ts';
import { bytes, stepOf, stepsIn } from '../algorithm/messages.ts';
import { peerOf } from '../claims/segment-origins.ts';
import { tellBreakdown } from './breakdown-tell.ts';
import { isOfOldConnection, lostSegment } from './segment-focus.ts';
import { bytesRead, lastReadAt, tellProgress } from './work.ts';

const focus = { chain: 1 };

export function tellConnection(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  trace: Trace,
): Telling | undefined {
  const step = stepOf(event);
  const { process: who = '' } = event;
  const late = ofLateSegment(event, { scenario, trace }) ?? ofHalfOpen(event, { scenario, trace });
  if (late !== undefined) return late;
  if (step?.name === 'segment' && (step.detail.again || trace.word(event.cause ?? event.id) === 'retransmit')) {
    const [flag = 'ACK'] = step.detail.flags.split(' ');
    const what = step.detail.length > 0 && flag === 'ACK' ? 'data' : step.detail.flags === 'SYN ACK' ? 'SYN-ACK' : flag;
    return {
      text: joined([
        `${who} has no acknowledgement for its ${what}, and sends it again.`,
        tellObstacles(world(), who, [peerOf(scenario, who) ?? who]),
      ]),
      title: 'Sent again',
      weight: 'key',
      focus,
    };
  }
  if (step?.name === 'accept')
    return {
      text: `${who} accepts bytes ${step.detail.from} to ${step.detail.to}.`,
      title: 'Data arrives',
      weight: 'detail',
      focus: { chain: 1, effects: false },
    };
  if (step?.name !== 'state') return tellBreakdown(event, 'key');
  const [before] = stepsIn('state', trace, { process: who, latest: 2 });
  if (step.detail.state === 'SYN-RECEIVED' && before?.detail.state === 'SYN-SENT')
    return {
      text: `${who} gets a SYN while it waits for the answer to its own. It replies with SYN-ACK: the two attempts become one connection.`,
      title: 'The SYNs cross',
      weight: 'key',
      focus: { chain: 1, effects: false, also: [{ type: 'SYN' }], key: 'SYN' },
    };
  const told =
    step.detail.state === 'ESTABLISHED'
      ? ofOpen(who, event.at, { scenario, trace })
      : ofState(who, step.detail.state, scenario);
  return told && { focus, ...told };
}

/** The two things that TIME-WAIT is for, and what happens without it. */
function ofLateSegment(event: TraceEvent, { scenario, trace }: RunSoFar): Telling | undefined {
  const { id, process: who = '' } = event;
  const peer = peerOf(scenario, who) ?? who;
  if (stepOf(event)?.name === 'accept' && isOfOldConnection(trace, id)) {
    const now = 'A late segment of the old connection';
    const cause = scenario.flaws.includes('no-time-wait') ? `${peer} opened a new connection without TIME-WAIT. ` : '';
    return {
      text: `${cause}${now} arrives, and ${who} accepts it as new data.`,
      title: 'Old data is accepted',
      weight: 'harm',
      phrases: { now },
      focus: { chain: 1, effects: false },
    };
  }
  const trigger = event.kind === 'send' ? triggerOf(trace, id) : undefined;
  if (trigger === undefined) return undefined;
  const exchange = `${trace.word(trigger)} ${trace.word(id)}`;
  const isWaiting = (process: ProcessId) => {
    const [last] = stepsIn('state', trace, { process, latest: 1 });
    return last?.detail.state === 'TIME-WAIT' && !hasCrashedSince(trace, process, last.id);
  };
  if (exchange === 'Data RST' && isWaiting(peer)) {
    const phrases = { now: 'A late segment', fault: 'refuses it with RST' };
    const text = `${phrases.now} arrives after the close. ${peer} is still in TIME-WAIT, so no new connection can take it for its own. ${who} ${phrases.fault}.`;
    return { text, title: 'A late segment', weight: 'key', phrases, focus };
  }
  if (exchange !== 'FIN ACK' || !isWaiting(who)) return undefined;
  const lost = lostSegment(trace, { type: 'ACK', from: who, until: trace.at(trigger) });
  if (lost === undefined) return undefined;
  const phrases = { fault: 'The last ACK was lost', now: 'acknowledge it again' };
  const text = `${phrases.fault}, so ${peer} has repeated its FIN. ${who} is still in TIME-WAIT, and can ${phrases.now}.`;
  return { text, title: 'TIME-WAIT answers', weight: 'key', phrases, focus: { chain: 1, sends: [lost], key: 'ACK' } };
}

function ofHalfOpen(event: TraceEvent, { scenario, trace }: RunSoFar): Telling | undefined {
  const step = stepOf(event);
  if (step?.name !== 'abort' || step.detail.reason === 'no answer') return undefined;
  const { process } = step;
  const peer = peerOf(scenario, process) ?? process;
  const [met] = stepsIn('meet', trace, { process, latest: 1 });
  const [opened] = stepsIn('open', trace, { process, latest: 1 });
  const untilReset = trace.prefix(triggerOf(trace, step.id) ?? 0);
  if (!met || !hasCrashedSince(untilReset, peer, Math.max(met.id, opened?.id ?? 0))) return undefined;
  const fault = 'RST, a reset';
  return {
    text: `${peer} forgot the connection in a crash, while ${process} still had it. ${peer} has answered with ${fault}, so ${process} aborts it too.`,
    title: `${process} aborts`,
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 3 },
  };
}

function hasCrashedSince(trace: Trace, process: ProcessId, event: number): boolean {
  return eventsOfKind(trace, 'crash').some((id) => id > event && trace.lanes[trace.lane(id)] === process);
}

function ofOpen(who: ProcessId, at: number, { scenario, trace }: RunSoFar): Telling {
  const peer = peerOf(scenario, who) ?? who;
  const states = stepsIn('state', trace, { process: peer, latest: 3 });
  const opened = states.findLast(({ detail }) => detail.state === 'SYN-SENT');
  const isForgotten = hasCrashedSince(trace, peer, opened?.id ?? 0);
  if (opened === undefined || isForgotten || states.at(-1)?.detail.state !== 'ESTABLISHED')
    return {
      text: `The SYN of ${who} is acknowledged, so its end is open. Only now may it send data.`,
      title: `${who} is open`,
      phrases: { settled: 'its end is open' },
      focus: { chain: 1, effects: false },
    };
  const settled = 'The connection is open';
  return {
    text: `${settled}, ${inMs(at - opened.at, 0)} after the first SYN. Each end chose a start number (seq), and the other confirmed it (ack = seq + 1).`,
    title: 'Handshake done',
    weight: 'key',
    phrases: { settled },
    focus: { chain: 1, effects: false },
  };
}

/** What it means to enter a state, by its name in RFC 9293. */
function ofState(who: ProcessId, state: string, { flaws }: Scenario): Telling | undefined {
  switch (state) {
    case 'SYN-SENT':
      return {
        text: `${who} sends SYN to open a connection. No data can travel before the answer is back.`,
        title: 'SYN',
      };
    case 'SYN-RECEIVED':
      return { text: `${who} got SYN. It acknowledges it and sends a SYN of its own.`, title: 'SYN-ACK' };
    case 'FIN-WAIT-1':
      return { text: `${who} has sent all its data and closes its direction with FIN.`, title: `${who} closes` };
    case 'FIN-WAIT-2':
      return {
        text: `The FIN of ${who} is acknowledged. The other direction is still open.`,
        title: 'Half closed',
        weight: 'detail',
      };
    case 'CLOSE-WAIT':
      return {
        text: `${who} got FIN, so no more data will come. Its own direction stays open until it sends a FIN too.`,
        title: 'Half closed',
      };
    case 'CLOSING':
      return {
        text: `The FINs cross: each end closed before it got the other’s FIN. ${who} waits in CLOSING until its own FIN is acknowledged.`,
        title: `${who} is closing`,
        phrases: { now: 'The FINs cross' },
        focus: { chain: 1, effects: false, also: [{ type: 'FIN' }], key: 'FIN' },
        weight: 'key',
      };
    case 'LAST-ACK':
      return {
        text: `Each direction has its own FIN. ${who} now closes its direction too, and waits for the last acknowledgement.`,
        title: `${who} closes`,
        phrases: { now: 'its own FIN' },
        focus: { also: [{ type: 'FIN', to: who }] },
      };
    case 'TIME-WAIT':
      return flaws.includes('no-time-wait')
        ? {
            text: `${who} does not wait until old segments are gone. A new connection may receive them.`,
            title: 'No TIME-WAIT',
            weight: 'key',
          }
        : {
            text: `${who} waits two segment lifetimes for old segments to die out. Only then may a new connection open.`,
            title: 'TIME-WAIT',
          };
    case 'CLOSED':
      return { text: `The connection is closed for ${who}.`, title: 'Closed', weight: 'detail' };
    default:
      return undefined;
  }
}

export function connectionOutcome(world: World, { trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  if (verdicts.some(({ holds }) => holds === false)) return undefined;
  const read = bytesRead(world, trace);
  const delivered = `The applications have read ${bytes(read)}`;
  const [abort] = stepsIn('abort', trace, { latest: 1 });
  if (abort)
    return {
      result: 'harm',
      text: `${abort.process} had to abort a connection (${abort.detail.reason}). ${delivered} in all.`,
    };
  const opened = trace.lanes.map(
    (process) => stepsIn('state', trace, { process }).filter(({ detail }) => detail.state === 'ESTABLISHED').length,
  );
  const connections = opened.reduce(
    (sum, own, lane) => (lane % 2 === 0 ? sum + Math.max(own, opened[lane + 1] ?? 0) : sum),
    0,
  );
  const safe = tellProgress(world, trace);
  if (connections === 0) return { result: 'open', text: 'No connection has been opened.', safe };
  return {
    result: 'fine',
    text: `${delivered} over ${count(connections, 'connection')} in ${inMs(lastReadAt(trace), 0)}, and no end is still open.`,
    safe,
  };
}
