/** The sentence of the moment: who suspects whom after how much silence, and whether that is right. */

import { joined, msText } from '../../../core/base/words.ts';
import {
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import { partitionedLinks } from '../../../draw/scene/partitions.ts';
import { fateOf, findMessages, hasArrived } from '../../../story/find-messages.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { type Detector, detector, suspectsOf } from '../algorithm/detector.ts';
import { stepOf } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  if (event.kind === 'receive' && event.type !== 'Ping' && scenario.flaws.includes('never-trust-again'))
    return ofIgnored(event.process ?? '', event.from, world());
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
  if (isSplit(now, scenario)) {
    const missing = { type: ['Heartbeat', 'Ping'], to: [observer, subject], from: [observer, subject] };
    return { text: strings.tellSplit, title: strings.split, weight: 'harm', focus: { missing } };
  }
  const isPing = state.style === 'ping';
  const time = msText(state.timeout);
  const since = event.at - state.timeout;
  const type = isPing ? 'Pong' : 'Heartbeat';
  const trusted = Object.keys(state.peers).filter((peer) => !suspectsOf(state).includes(peer));
  const heard = { type, from: trusted, to: observer, since };
  const [last] = findMessages(trace, { type, from: subject, to: observer, since });
  const isMissing = status === 'up' && last !== undefined && !hasArrived(trace, last);
  const reason = isMissing
    ? (fateOf(trace, last) === undefined ? strings.wrongLate : strings.wrongLost)(subject)
    : status === 'crashed' && isProof(state, scenario)
      ? strings.proof(msText(scenario.network.delay[1]))
      : undefined;
  return {
    ...told,
    text: (isPing ? strings.tellNoPong : strings.tellNoHeartbeat)(subject, time, observer, reason ?? verdict),
    phrases: { fault: time },
    focus: {
      missing: { type, from: subject, since, words: (isPing ? strings.noPong : strings.noHeartbeat)(time) },
      also: isPing ? [{ type: 'Ping', from: observer, to: subject }] : [heard],
      context: isPing ? [heard] : [],
      settled: heard,
    },
  };
}

function suspects(observer: string, subject: string, world: World): boolean {
  return stateIn(detector, world, observer)?.peers[subject]?.suspected === true;
}

function ofIgnored(observer: string, subject: string, world: World): Telling | undefined {
  if (!suspects(observer, subject, world)) return undefined;
  return {
    text: strings.tellIgnored(observer, subject),
    title: strings.stillSuspected,
    weight: 'harm',
    focus: { chain: 1 },
  };
}

/** All are up, and every node suspects all that a partition hides from it. */
function isSplit(world: World, scenario: Scenario): boolean {
  const links = [...partitionedLinks(scenario, world.at)].map((link) => link.split('-'));
  const isMutual = links.every(([a = '', b = '']) => suspects(a, b, world) && suspects(b, a, world));
  return links.length > 0 && isMutual && world.processes.every(({ status }) => status === 'up');
}

/** Only a crash can cause so long a silence. */
function isProof({ style, timeout, period }: Detector, { model, network, faults }: Scenario): boolean {
  const isTimely = model.timing === 'synchronous' && network.loss === 0 && faults.every(({ kind }) => kind === 'crash');
  return isTimely && timeout > network.delay[1] + (style === 'ping' ? network.delay[1] : period);
}

function verdictOn(subject: string, status: string | undefined): string {
  if (status === 'crashed') return strings.rightCrashed(subject);
  return status === 'paused' ? strings.wrongPaused(subject) : strings.wrongUp(subject);
}

function opening({ processes }: World): string {
  return strings.opening(processes.filter(({ client }) => !client).length);
}
