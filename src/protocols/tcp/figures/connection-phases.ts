/** A band for each kind of segment, with its numbers, and the states of RFC 9293 on the lanes. */

import type {
  Badge,
  Phase,
  PhaseReader,
  RunSoFar,
  Scenario,
  Scene,
  Send,
  Trace,
  TraceEvent,
  World,
} from '../../toolkit.ts';
import { fateOf, faultsOnSend } from '../../toolkit.ts';
import { messageOf, stepOf, stepsIn } from '../algorithm/messages.ts';
import { has } from '../algorithm/segment.ts';
import { isOfOldConnection } from '../story/segment-focus.ts';
import { connectionScene } from './scene.ts';

export function connectionPhases(world: World, run: RunSoFar): Scene {
  const roles = Object.fromEntries(run.scenario.processes.map((id) => [id, '']));
  return { ...connectionScene.scene(world, run), phases: { roles, bands } };
}

function bands(scenario: Scenario, trace: Trace): PhaseReader {
  return {
    hasParts: true,
    usual: ['SYN', 'SYN-ACK'],
    phaseOf: (send) => phaseOf(send, { scenario, trace }),
    badgeOf: (event) => badgeOf(event, trace),
  };
}

function phaseOf(send: Send, run: RunSoFar): Phase | undefined {
  const { trace } = run;
  const message = messageOf(send);
  if (message === undefined) return undefined;
  const { type, payload } = message;
  const ack = has(payload, 'ACK') ? [`ack=${payload.ack}`] : [];
  const seq = has(payload, 'SYN') ? [`seq=${payload.seq}`] : [];
  const answers = send.cause !== undefined && trace.kind(send.cause) === 'receive' ? trace.word(send.cause) : '';
  if (type === 'ACK' && answers === 'Data' && isUneventful(send, run)) return undefined;
  // The first segment that answers a SYN-ACK completes the handshake. Others that travel with it share its band.
  const isThird = answers === 'SYN-ACK' && (trace.next('send', send.cause ?? 0) === send.id || isUneventful(send, run));
  const part =
    has(payload, 'SYN') || isThird
      ? 'Three-way handshake'
      : has(payload, 'FIN') || answers === 'FIN'
        ? 'Closing'
        : undefined;
  return {
    part,
    title: type !== 'Data' ? type : isThird ? 'ACK + data' : 'data',
    says: part === 'Three-way handshake' ? [...seq, ...ack].join(' ') : meaningOf(send, answers, run),
    round: type,
    isBad: type === 'RST',
  };
}

/** No fault aims at the segment, it is not lost, and its arrival changes no state and causes no reset or repeat. */
function isUneventful({ id }: Send, { scenario, trace }: RunSoFar): boolean {
  if (faultsOnSend(trace, scenario, id).length > 0) return false;
  const end = fateOf(trace, id);
  if (end === undefined) return true;
  for (let effect = end + 1; effect < trace.length && trace.at(effect) === trace.at(end); effect += 1) {
    if (trace.cause(effect) !== end) continue;
    const step = stepOf(trace.seen(effect));
    if (['state', 'discard', 'RST'].includes(trace.word(effect)) || (step?.name === 'segment' && step.detail.again))
      return false;
  }
  return trace.kind(end) === 'receive';
}

function meaningOf({ id, type, process = '' }: Send, answers: string, { scenario, trace }: RunSoFar): string {
  if (type === 'FIN') return 'I have no more data';
  if (type === 'RST') return 'no such connection';
  if (type !== 'Data') return answers === 'FIN' ? 'got your FIN' : answers === 'SYN' ? 'already connected' : '';
  if (Number(scenario.options.connections ?? 1) === 1) return '';
  return `connection ${stepsIn('open', trace, { process, events: id }).length}`;
}

function badgeOf(event: TraceEvent, trace: Trace): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'accept' && isOfOldConnection(trace, event.id)) return { text: 'accepts old data', tone: 'fault' };
  if (step?.name !== 'state') return undefined;
  const { state } = step.detail;
  if (state === 'CLOSED' && event.at === 0) return undefined;
  return { text: state, tone: state === 'ESTABLISHED' ? 'settled' : undefined };
}
