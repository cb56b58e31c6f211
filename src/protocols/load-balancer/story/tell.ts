/** The sentences of a run. */

import { say, type Words } from '#say';
import { hasDrifted, tellOddTimeout } from '../../common/odd-timeout.ts';
import { isForced } from '../../common/past-events.ts';
import type { AtEvent, AtStep, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import {
  count,
  joined,
  listOf,
  narration,
  present,
  roundedLength,
  stateIn,
  tellObstacles,
  whyUnanswered,
} from '../../toolkit.ts';
import { balancerIn, isFailure } from '../algorithm/balancer.ts';
import { hasEnoughResults, mayProbe, opens } from '../algorithm/breaker.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import { hasLeaders, leaderNumber } from '../algorithm/leaders.ts';
import {
  type Finish,
  type Forward,
  lastStep,
  type messages,
  type Phase,
  type PhaseChange,
  payloadAt,
  type Request,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { backendOf, isPanic, panics } from '../algorithm/policy.ts';
import { server as serverChart } from '../algorithm/server.ts';
import { capacityOf, isSteady, loadAt } from './load.ts';
import { gcSteps, tellPauseSince } from './tell-gc.ts';
import { tellBlastRadius, tellLeaderForward } from './tell-leaders.ts';

const POLICIES = {
  'round-robin': say`the next server in turn`,
  random: say`a random server`,
  'least-requests': say`the server with the fewest unanswered requests`,
  'two-choices': say`the less busy of two random servers`,
  'two-draws': say`the less busy server of two random draws`,
} as const;

/** A server with this many unanswered requests is clearly a worse choice than an idle one. */
const BACKLOG = 3;
/** After this many replies, the chart shows that a server is in use again. */
const RECOVERED = 3;
/** A rule that allows this many times the permitted probes is taken to have no limit. */
const MANY_TIMES = 50;

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    ...gcSteps,
    forward: tellForward,
    finish: tellFinish,
    breaker: (at) => ({ ...tellBreaker(at), focus: { chain: 0, effects: false } }),
    reject: ({ who, detail }) => ({
      text:
        detail.leader === undefined
          ? say`Every server is ejected, so ${who} rejects request ${detail.request} at once.`
          : say`Only the ejected leader ${detail.leader} can serve request ${detail.request}, so ${who} rejects it at once.`,
      title: 'Requests are rejected',
      despite: [panics, mayProbe, leaderNumber],
    }),
  },
  events: { fault: tellTrigger, crash: tellSilence, pause: tellSilence, restart: tellRestart },
});

/** The balancer's timers are told at the steps that they cause. */
function tellTrigger({ event, scenario }: AtEvent<'fault'>): Telling | undefined {
  const fault = scenario.faults[event.fault];
  if (fault?.kind !== 'trigger' || fault.process === BALANCER) return undefined;
  const { process } = fault;
  const what = fault.timer === 'gcPause' ? 'its GC pause' : say`a request`;
  const text = say`${process} is made to ${process === CLIENT ? 'send' : 'finish'} ${what} early.`;
  return { text, title: `${process} is early` };
}

function tellSilence({ who, event }: Occasion): Telling | undefined {
  if (who !== CLIENT) return undefined;
  const title = `${who} ${event.kind === 'crash' ? 'crashes' : 'pauses'}`;
  return { text: say`${title}. It sends no requests, and only requests can test a server.`, title };
}

function tellRestart({ who }: Occasion): Telling | undefined {
  if (who === CLIENT) return undefined;
  const consequence =
    who === BALANCER
      ? say`All its breakers are closed, and it has forgotten any unanswered requests.`
      : say`Its queue is empty. Nothing tells ${BALANCER} that it is back.`;
  return { text: say`${who} restarts. ${consequence}`, title: `${who} restarts` };
}

function tellForward(at: AtStep<Forward>): Telling | undefined {
  const { who, scenario, detail } = at;
  const { request, server, probe, ahead, idle, policy } = detail;
  if (probe)
    return {
      text: say`Request ${request} goes to ${server} as a probe.`,
      title: `A probe for ${server}`,
      despite: [mayProbe],
      weight: 'detail',
    };
  if (policy === 'leader') return tellLeaderForward(at);
  if (request === serversOf(scenario).length)
    return {
      text: say`${who} sends each request to ${POLICIES[policy]}.`,
      title: 'Requests are spread',
      weight: 'key',
    };
  if (ahead < BACKLOG || idle === null) return undefined;
  const fault = say`${ahead} unanswered requests`;
  return {
    text: say`${policy === 'round-robin' ? 'Round-robin' : 'Chance'} sends <now>request ${request}</now> to ${server}, although ${BALANCER} counts <fault>${fault}</fault> there and none at ${idle}.`,
    title: `Requests wait for ${server}`,
  };
}

function tellFinish(at: AtStep<Finish>): Telling | undefined {
  const { who, event, past, scenario, world, decided } = at;
  const { request, server, result, isChange } = at.detail;
  if (result === 'timeout' && isForced(past, event.id))
    return { text: say`Request ${request} to ${server} is made to time out early.`, title: 'An early timeout' };
  if (!isChange) return result === 'ok' ? tellRecovery(at) : undefined;
  if (result === 'ok') {
    const sent = present(
      lastStep('forward', past, ({ detail }) => detail.request === request && detail.server === server),
      'forwarded request',
    );
    return {
      text: say`${server} has answered request ${request} after ${roundedLength(event.at - sent.at)}, and ${who} passes the reply on.`,
      title: `${server} answers`,
      weight: request === serversOf(scenario).length ? 'turn' : 'detail',
      focus: { chain: 1 },
    };
  }
  const weight = backendOf(balancerIn(world()), server).breaker.phase === 'closed' ? 'turn' : 'detail';
  if (result === 'error') {
    const isFailing = stateIn(serverChart, world(), server)?.options.failing;
    const text = joined([
      say`${server} answered request ${request} with an error, ${isFailing ? say`without working on it` : say`because its queue was full`}.`,
      decided(isFailure)?.departs && 'Its breaker counts only timeouts as failures.',
    ]);
    return { text, title: `An error from ${server}`, weight };
  }
  const reason = whyUnanswered(at, { isOwn: (send) => payloadAt('Request', past, send)?.request === request });
  const isCrash = reason?.blames.some((index) => scenario.faults[index]?.kind === 'crash');
  const why = (isCrash && tellObstacles(world(), undefined, [server])) || reason?.why;
  const cause = tellOddTimeout(event, world(), { scenario, trace: past }) ?? why ?? tellDelay(server, request, at);
  const state = balancerIn(world());
  const isLeaderDown =
    hasLeaders(state) && world().processes.some(({ id, status }) => id === server && status === 'crashed');
  return {
    text: joined([
      say`Request ${request} to ${server} times out.`,
      cause,
      isLeaderDown && tellBlastRadius(state, server),
    ]),
    title: `Timeout at ${server}`,
    ...reason,
    despite: [isFailure, hasEnoughResults, opens],
    weight,
    focus: { chain: 0, also: [{ type: 'Request', to: server, where: (sent: Request) => sent.request === request }] },
  };
}

function tellRecovery({ past, detail: { request, server } }: AtStep<Finish>): Telling | undefined {
  const change = lastStep('breaker', past);
  if (change?.detail.server !== server || change.detail.phase !== 'closed') return undefined;
  const recent = stepsIn('forward', past, { latest: 30 });
  if (change.detail.probes < change.detail.results || recent.every(({ id }) => id > change.id)) return undefined;
  const sent = recent.filter(({ id, detail }) => id > change.id && detail.server === server);
  if (sent[RECOVERED - 1]?.detail.request !== request) return undefined;
  return {
    text: say`${server} answered enough <now>probes</now>, so its breaker closed. Since then it <settled>serves requests again</settled>.`,
    title: `${server} serves again`,
    assumes: [isFailure, opens],
    weight: 'key',
    focus: { chain: 1 },
  };
}

function tellDelay(server: ProcessId, request: number, at: Occasion): Words {
  const world = at.world();
  const queue = [...(stateIn(serverChart, world, server)?.queue ?? [])];
  if (!queue.some((one) => one.request === request)) return say`${BALANCER} sends ${CLIENT} an error.`;
  // The trace does not show that the request is in the server's own queue.
  const stopped = tellObstacles(world, undefined, [server]);
  if (stopped !== '') return stopped;
  const pause = tellPauseSince(server, at.event.at - balancerIn(world).options.timeout, at);
  const cause = pause ?? say`${server} is running, but has not finished it yet.`;
  return say`${cause} Its queue holds ${count(queue.length, 'request')}.`;
}

function tellBreaker(at: AtStep<PhaseChange>): Telling {
  const { server, was, phase, results, failures, probes } = at.detail;
  const counted = {
    assumes: [isFailure],
    plain: say`The breaker for ${server} counts ${count(failures, 'failure')} in ${count(results, 'result')}, and ${phase === 'open' ? 'opens' : 'closes'}.`,
  };
  if (was === 'closed') return { weight: 'key', rule: opens, ...counted, ...tellEjection(at) };
  if (phase === 'half-open') {
    const state = balancerIn(at.world());
    const limit = state.options.permittedNumberOfCallsInHalfOpenState;
    // No probe has been decided on yet, so the rule in force is asked.
    const most = Array.from({ length: MANY_TIMES * limit }, (_, probes) => mayProbe(state, { probes })).indexOf(false);
    const allowed = most < 0 ? say`any number of requests` : count(most, 'request');
    const wait = isForced(at.past, at.event.id) ? 'is cut short' : 'is over';
    const text = say`The wait ${wait}. The breaker for ${server} is <now>half-open</now>. It allows ${allowed} to probe the server.`;
    return { text, title: `${server}: half-open` };
  }
  const all = (at.departed(mayProbe) ? 'the first ' : '') + count(results, probes === results ? 'probe' : 'request');
  const { window: size = 0 } = at.decided(hasEnoughResults)?.facts ?? {};
  const early = results < size && say`It decides after ${count(results, 'result')}, its minimumNumberOfCalls.`;

  if (phase === 'open') {
    const text = joined([
      say`<fault>${failures} of ${all} failed</fault>, so the breaker for ${server} opens again.`,
      early,
    ]);
    return { ...counted, text, title: `${server}: open again`, rule: opens };
  }
  const settled = say`${results - failures} of ${all} ${at.departed(isFailure) ? 'got an answer' : 'succeeded'}`;
  const text = joined([say`<settled>${settled}</settled>, so the breaker closes: ${server} is back in use.`, early]);
  return { ...counted, text, title: `${server}: breaker closes`, weight: 'key', rule: opens };
}

function tellEjection(at: AtStep<PhaseChange>): Telling {
  const { server, phases, results, failures } = at.detail;
  const world = at.world();
  const state = balancerIn(world);
  const servers = serversOf(at.scenario);
  const opening = say`${server} failed <fault>${failures} of its last ${count(results, 'request')}</fault>, so its breaker opens`;
  if (isPanic(phases, state)) {
    const { panicThreshold } = state.options;
    const areFew = 100 * phases.filter((phase) => phase === 'closed').length < panicThreshold * phases.length;
    const text = say`${opening}. ${areFew ? say`Less than ${panicThreshold} % are closed, so` : 'But'} ${at.who} uses all servers: panic mode.`;
    return { text, title: 'Panic mode' };
  }
  const ejected = {
    title: `${server} is ejected`,
    why: say`It failed ${failures} of its last ${count(results, 'request')}.`,
  };
  if (hasLeaders(state)) return { ...ejected, text: say`${opening}. ${tellBlastRadius(state, server)}` };
  if (!phases.includes('closed'))
    return { text: say`${opening}. Now every server is ejected.`, title: 'All servers are ejected' };
  const before = phases.with(servers.indexOf(server), 'closed');
  const others = servers.filter((_, index) => before[index] !== 'closed');
  const queued = stateIn(serverChart, world, server)?.queue.length ?? 0;
  const isSwamped = queued > 1 && tellObstacles(world, at.who, [server]) === '' && overloadOf(before, at);
  if (isSwamped && others.length > 0) {
    const fault = say`${server} is ejected too`;
    const fail = backendOf(state, server).lastResult === 'timeout' ? 'time out' : 'fail';
    const text = say`With ${listOf(others)} ejected, <now>the load</now> exceeds <settled>the capacity of the rest</settled>. Requests queue up and ${fail}, so <fault>${fault}</fault>.`;
    return { ...ejected, text, title: fault, weight: 'harm' };
  }
  const rest = overloadOf(phases, at) ?? say`Any new requests go to other servers.`;
  return { ...ejected, text: say`${opening} and ejects it. ${rest}` };
}

/** A sentence if a steady load exceeds the capacity. A server with a wrong clock has another capacity than its options say. */
function overloadOf(phases: readonly Phase[], { scenario, past, event, world }: Occasion): Words | undefined {
  const { rate } = balancerIn(world()).options;
  if (!isSteady(loadAt(past, event.at), rate) || tellObstacles(world(), BALANCER, [CLIENT]) !== '') return undefined;
  const capacity = capacityOf(phases, world());
  if (rate <= capacity || serversOf(scenario).some((id) => hasDrifted(id, world()))) return undefined;
  return say`The rest can handle at most ${capacity} of the ${rate} requests per second.`;
}
