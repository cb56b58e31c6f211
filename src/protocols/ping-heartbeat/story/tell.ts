/** The sentence of the moment: who suspects whom after how much silence, and whether that is right. */

import { say, type Words } from '#say';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import type { AtArrival, AtStep, Occasion, ProcessId, Scenario, Telling, World } from '../../toolkit.ts';
import {
  asSentence,
  fateOf,
  findMessages,
  joined,
  msText,
  narration,
  partitionedLinks,
  stateIn,
  whySilent,
  whyUnanswered,
} from '../../toolkit.ts';
import {
  type Detector,
  detector,
  pongSettles,
  restartsTimeout,
  suspectsOf,
  trustsAgain,
} from '../algorithm/detector.ts';
import type { About, messages, Suspicion, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { ofCrash, ofNotice, whyNoNotice } from './tell-notices.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    suspect: ofSuspicion,
    trust: ({ who, detail }) => ({
      text: strings.tellTrust(who, detail.process),
      title: strings.isTrusted(detail.process),
      despite: [pongSettles],
    }),
  },
  events: { crash: ofCrash },
  roles: { trusting: ofStart },
  arrivals: { Heartbeat: ofIgnored, Pong: ofIgnored },
});

function ofStart({ event, scenario }: Occasion): Telling | undefined {
  return event.at === 0 ? { text: strings.opening(scenario.processes.length), title: strings.allWatch } : undefined;
}

function ofIgnored({ who, from, decided }: AtArrival<unknown>): Telling | undefined {
  if (!decided(trustsAgain)?.departs) return undefined;
  return {
    text: strings.tellIgnored(who, from),
    title: strings.stillSuspected,
    despite: [trustsAgain],
    weight: 'harm',
    focus: { chain: 1 },
  };
}

/** Whether a message of the suspect has arrived since the timer was set. */
function hasHeardMeanwhile(at: AtStep<About>): boolean {
  const { past, event } = at;
  const since = past.cause(past.cause(event.id));
  for (let id = past.next('receive', since + 1); id < past.length; id = past.next('receive', id + 1))
    if (past.lanes[past.from(id)] === at.detail.process && past.lanes[past.lane(id)] === at.who) return true;
  return false;
}

function ofSuspicion(at: AtStep<Suspicion>): Telling | undefined {
  const { who, event, scenario, past, world, departed } = at;
  const subject = at.detail.process;
  const state = stateIn(detector, world(), who);
  if (state === undefined) return undefined;
  if (at.detail.announced) return ofNotice(at, state);
  const status = world().processes.find(({ id }) => id === subject)?.status;
  const verdict = { crashed: strings.rightCrashed, paused: strings.wrongPaused, up: strings.wrongUp }[status ?? 'up'](
    subject,
  );
  const cause =
    state.style === 'ping'
      ? whyUnanswered(at, { peers: [subject], isOwn: (send) => past.word(send) === 'Ping' })
      : whySilent(at, [subject]);
  // Each node notices a crash on its own, so each has a moment.
  const moment: Omit<Telling, 'text'> =
    status === 'crashed'
      ? { ...cause, title: strings.suspects(who, subject), weight: 'key' }
      : { ...cause, title: strings.isSuspected(subject), weight: 'harm' };
  const odd = tellOddTimeout(event, world(), { scenario, trace: past });
  if (odd !== undefined) return { ...moment, text: strings.tellOddTimeout(odd, subject, verdict) };
  if (hasHeardMeanwhile(at) && (departed(restartsTimeout, who) ?? departed(pongSettles, who)))
    return {
      ...moment,
      text: strings.tellOldDeadline(who, subject, verdict),
      despite: [restartsTimeout],
      plain: joined([asSentence(strings.suspects(who, subject)), verdict]),
    };
  if (isSplit(world(), scenario)) {
    const missing = { type: ['Heartbeat', 'Ping'], to: [who, subject], from: [who, subject] };
    return { ...cause, text: strings.tellSplit, title: strings.split, weight: 'harm', focus: { missing } };
  }
  const isProven = status === 'crashed' && isProof(state, scenario);
  const reason = isProven ? strings.proof(msText(scenario.network.delay[1])) : status === 'up' && whyWrong(at, state);
  const unannounced = status === 'crashed' && state.crashNotice && whyNoNotice(at);
  return { ...moment, ...ofSilence(at, state, unannounced || reason || verdict) };
}

function ofSilence(
  { who, event, detail: { process: subject } }: AtStep<About>,
  state: Detector,
  verdict: Words,
): Telling {
  const isPing = state.style === 'ping';
  const time = msText(state.timeout);
  const since = event.at - state.timeout;
  const type = isPing ? 'Pong' : 'Heartbeat';
  const trusted = Object.keys(state.peers).filter((peer) => !suspectsOf(state).includes(peer));
  const heard = { type, from: trusted, to: who, since };
  return {
    text: (isPing ? strings.tellNoPong : strings.tellNoHeartbeat)(subject, say`<fault>${time}</fault>`, who, verdict),
    focus: {
      missing: { type, from: subject, since, words: (isPing ? strings.noPong : strings.noHeartbeat)(time) },
      also: isPing ? [{ type: 'Ping', from: who, to: subject }] : [heard],
      context: isPing ? [heard] : [],
      settled: heard,
    },
  };
}

/** What became of the last sign of life that the subject sent during the timeout. */
function whyWrong({ who, event, past, detail: { process } }: AtStep<About>, { timeout }: Detector): Words | undefined {
  const [last] = findMessages(past, { type: ['Heartbeat', 'Pong'], from: process, to: who, since: event.at - timeout });
  if (last === undefined) return undefined;
  const fate = fateOf(past, last);
  if (fate === undefined) return strings.wrongLate(process);
  return past.kind(fate) === 'lost' ? strings.wrongLost(process) : undefined;
}

/** All are up, and every node suspects all that a partition hides from it. */
function isSplit(world: World, scenario: Scenario): boolean {
  const suspects = (a: ProcessId, b: ProcessId) => stateIn(detector, world, a)?.peers[b]?.suspected;
  const links = [...partitionedLinks(scenario, world.at)].map((link) => link.split('-'));
  const isMutual = links.every(([a = '', b = '']) => suspects(a, b) && suspects(b, a));
  return links.length > 0 && isMutual && world.processes.every(({ status }) => status === 'up');
}

/** Only a crash can cause so long a silence. */
function isProof({ style, timeout, period }: Detector, { model, network, faults }: Scenario): boolean {
  const isTimely = model.timing === 'synchronous' && network.loss === 0 && faults.every(({ kind }) => kind === 'crash');
  return isTimely && !model.service && timeout > network.delay[1] + (style === 'ping' ? network.delay[1] : period);
}
