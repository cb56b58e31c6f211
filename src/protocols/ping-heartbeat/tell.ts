/** The sentence of the moment: who suspects whom after how much silence, and whether that is right. */

import { joined, msText } from '../../core/base/words.ts';
import {
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../core/sim/define.ts';
import { tellOddTimeout } from '../common/odd-timeout.ts';
import { detector, suspectsOf } from './detector.ts';
import { stepOf } from './messages.ts';
import * as strings from './strings.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  if (event.kind !== 'step' || event.process === undefined) return undefined;
  const { process: observer, name } = event;
  const subject = stepOf(event)?.detail.process ?? '';
  if (name === 'trust') {
    const text = joined([strings.tellTrust(observer, subject), tellObstacles(world(), undefined, [subject])]);
    return { text, title: strings.isTrusted(subject) };
  }
  if (name === 'role') return event.at === 0 ? { text: opening(world()), title: strings.allWatch } : undefined;
  if (name !== 'suspect') return undefined;
  const now = world();
  const state = stateIn(detector, now, observer);
  if (state === undefined) return undefined;
  const status = now.processes.find(({ id }) => id === subject)?.status;
  const verdict = verdictOn(subject, status);
  // Each node notices a crash on its own, so each has a moment.
  const told: Omit<Telling, 'text'> =
    status === 'crashed'
      ? { title: strings.suspects(observer, subject), weight: 'key' }
      : { title: strings.isSuspected(subject), weight: 'harm' };
  const odd = tellOddTimeout(event, now, { scenario, trace });
  if (odd !== undefined) return { ...told, text: strings.tellOddTimeout(odd, subject, verdict) };
  if (state.flaws.includes('old-deadline') && state.peers[subject]?.arrivals !== 0)
    return { ...told, text: strings.tellOldDeadline(observer, subject, verdict) };
  const isPing = state.style === 'ping';
  const time = msText(state.timeout);
  const since = event.at - state.timeout;
  const type = isPing ? 'Pong' : 'Heartbeat';
  const trusted = Object.keys(state.peers).filter((peer) => !suspectsOf(state).includes(peer));
  const heard = { type, from: trusted, to: observer, since };
  return {
    ...told,
    text: (isPing ? strings.tellNoPong : strings.tellNoHeartbeat)(subject, time, observer, verdict),
    phrases: { fault: time },
    focus: {
      missing: { type, from: subject, since, words: (isPing ? strings.noPong : strings.noHeartbeat)(time) },
      also: isPing ? [{ type: 'Ping', from: observer, to: subject }] : [heard],
      context: isPing ? [heard] : [],
      settled: heard,
    },
  };
}

function verdictOn(subject: string, status: string | undefined): string {
  if (status === 'crashed') return strings.rightCrashed(subject);
  return status === 'paused' ? strings.wrongPaused(subject) : strings.wrongUp(subject);
}

function opening({ processes }: World): string {
  return strings.opening(processes.filter(({ client }) => !client).length);
}
