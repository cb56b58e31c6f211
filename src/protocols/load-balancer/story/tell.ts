/** The sentences of a run. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import type {
  Fault,
  ProcessId,
  RunSoFar,
  Scenario,
  Telling,
  Trace,
  TraceEvent,
  World,
} from '../../../core/sim/define.ts';
import { stateIn, tellObstacles } from '../../../core/sim/define.ts';
import { hasDrifted, tellOddTimeout } from '../../common/odd-timeout.ts';
import { isForced } from '../../common/store-work.ts';
import { backendOf, balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import {
  type Finish,
  type Forward,
  type Phase,
  type PhaseChange,
  type Request,
  stepOf,
  stepsIn,
} from '../algorithm/messages.ts';
import { isPanic } from '../algorithm/policy.ts';
import { server as serverChart } from '../algorithm/server.ts';
import { capacityOf, isSteady, loadAt } from './load.ts';

const POLICIES = {
  'round-robin': 'the next server in turn',
  random: 'a random server',
  'least-requests': 'the server with the fewest unanswered requests',
  'two-choices': 'the less busy of two random servers',
  'two-draws': 'the less busy server of two random draws',
} as const;

/** A server with this many unanswered requests is clearly a worse choice than an idle one. */
const BACKLOG = 3;
/** After this many replies, the chart shows that a server is in use again. */
const RECOVERED = 3;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  if (event.kind === 'fault') return tellTrigger(scenario.faults[event.fault]);
  const step = stepOf(event);
  if (step === undefined) return tellFault(event);
  const run = { scenario, trace };
  const oddTimer = () => tellOddTimeout(event, world(), run);
  switch (step.name) {
    case 'forward':
      return tellForward(step.detail, serversOf(scenario).length);
    case 'finish': {
      const { request, server, result, isChange } = step.detail;
      if (result === 'timeout' && isForced(scenario, step))
        return {
          text: `Request ${request} to ${server} is made to time out early, and counts as failed.`,
          title: 'An early timeout',
        };
      return isChange
        ? tellFinish(step.detail, world, serversOf(scenario).length, oddTimer)
        : tellRecovery(step.detail, trace);
    }
    case 'breaker':
      return tellBreaker(step.detail, world(), run, oddTimer());
    case 'reject':
      return {
        text: `Every server is ejected, so ${BALANCER} rejects request ${step.detail.request} at once.`,
        title: 'Requests are rejected',
      };
    default:
      return undefined;
  }
}

/** The balancer's timers are told at the steps that they cause. */
function tellTrigger(fault: Fault | undefined): Telling | undefined {
  if (fault?.kind !== 'trigger' || fault.process === BALANCER) return undefined;
  const { process } = fault;
  return {
    text: `${process} is made to ${process === CLIENT ? 'send' : 'finish'} a request early.`,
    title: `${process} is early`,
  };
}

function tellFault({ kind, process }: TraceEvent): Telling | undefined {
  const restarts = kind === 'restart';
  const told = (verb: string, consequence: string): Telling => ({
    text: `${process} ${verb}. ${consequence}`,
    title: `${process} ${verb}`,
  });
  if (process === CLIENT) {
    const silence = 'It sends no requests, and only requests can test a server.';
    if (kind === 'crash') return told('crashes', silence);
    if (kind === 'pause') return told('pauses', silence);
    if (kind === 'resume') return told('resumes', 'It does not make up for the requests that it skipped.');
    return restarts ? told('restarts', 'Its request numbers jump ahead, so that none is used twice.') : undefined;
  }
  if (process === BALANCER) {
    if (kind === 'resume')
      return told('resumes', 'It handles any requests that arrived during its pause in one burst.');
    return restarts
      ? told('restarts', 'All its breakers are closed, and it has forgotten any unanswered requests.')
      : undefined;
  }
  return restarts ? told('restarts', `Its queue is empty. Nothing tells ${BALANCER} that it is back.`) : undefined;
}

function tellForward({ request, server, probe, ahead, idle, policy }: Forward, servers: number): Telling | undefined {
  if (probe)
    return {
      text: `Request ${request} goes to ${server} as a probe.`,
      title: `A probe for ${server}`,
      weight: 'detail',
    };
  if (request === servers) {
    const rule = POLICIES[policy];
    return { text: `${BALANCER} sends each request to ${rule}.`, title: 'Requests are spread', weight: 'key' };
  }
  if (ahead < BACKLOG || idle === null) return undefined;
  const fault = `${ahead} unanswered requests`;
  return {
    text: `${policy === 'round-robin' ? 'Round-robin' : 'Chance'} sends request ${request} to ${server}, although ${BALANCER} counts ${fault} there and none at ${idle}.`,
    title: `Requests wait for ${server}`,
    phrases: { now: `request ${request}`, fault },
  };
}

function tellFinish(
  { request, server, result }: Finish,
  world: () => World,
  servers: number,
  oddTimer: () => string | undefined,
): Telling {
  if (result === 'ok')
    return {
      text: `${server} has answered request ${request} in time, and ${BALANCER} passes the reply on.`,
      title: `${server} answers`,
      weight: request === servers ? 'turn' : 'detail',
      focus: { chain: 1 },
    };
  const now = world();
  const state = balancerIn(now);
  const weight = backendOf(state, server).breaker.phase === 'closed' ? 'turn' : 'detail';
  if (result === 'error') {
    const cause = stateIn(serverChart, now, server)?.options.failing
      ? 'without working on it'
      : 'because its queue was full';
    const flaw = state.flaws.includes('ignore-errors') && 'Its breaker counts only timeouts as failures.';
    const text = joined([`${server} answered request ${request} with an error, ${cause}.`, flaw]);
    return { text, title: `An error from ${server}`, weight };
  }
  const where = (sent: Request) => sent.request === request;
  return {
    text: joined([`Request ${request} to ${server} times out.`, oddTimer() ?? tellDelay(server, request, now)]),
    title: `Timeout at ${server}`,
    weight,
    focus: { chain: 0, also: [{ type: 'Request', to: server, where }] },
  };
}

function tellRecovery({ request, server, result }: Finish, trace: Trace): Telling | undefined {
  const [change] = stepsIn('breaker', trace, { latest: 1 });
  if (result !== 'ok' || change?.detail.server !== server || change.detail.phase !== 'closed') return undefined;
  const recent = stepsIn('forward', trace, { latest: 30 });
  if (change.detail.probes < change.detail.results || recent.every(({ id }) => id > change.id)) return undefined;
  const sent = recent.filter(({ id, detail }) => id > change.id && detail.server === server);
  if (sent[RECOVERED - 1]?.detail.request !== request) return undefined;
  const settled = 'serves requests again';
  return {
    text: `${server} answered enough probes, so its breaker closed. Since then it ${settled}.`,
    title: `${server} serves again`,
    weight: 'key',
    phrases: { now: 'probes', settled },
    focus: { chain: 1 },
  };
}

function tellDelay(server: ProcessId, request: number, world: World): string {
  const queue = [...(stateIn(serverChart, world, server)?.queue ?? [])];
  const obstacles = tellObstacles(world, BALANCER, [server]);
  if (obstacles !== '') return obstacles;
  if (!queue.some((one) => one.request === request)) return `${BALANCER} sends ${CLIENT} an error.`;
  return `${server} is running, but has not finished it yet. Its queue holds ${count(queue.length, 'request')}.`;
}

function tellBreaker(change: PhaseChange, world: World, run: RunSoFar, oddTimer: string | undefined): Telling {
  const { server, was, phase, results, failures, probes } = change;
  const { options, flaws } = balancerIn(world);
  const focus = { chain: 0, effects: false };
  if (was === 'closed') return { ...tellEjection(change, world, run), focus };
  if (phase === 'half-open') {
    const limit = flaws.includes('unlimited-probes')
      ? 'any number of requests'
      : count(options.permittedNumberOfCallsInHalfOpenState, 'request');
    const text = `${oddTimer ?? 'The wait is over.'} The breaker for ${server} is half-open. It allows ${limit} to probe the server.`;
    return { text, title: `${server}: half-open`, phrases: { now: 'half-open' }, focus };
  }
  const first = flaws.includes('unlimited-probes') ? 'the first ' : '';
  const all = first + count(results, probes === results ? 'probe' : 'request');
  const early =
    results === options.minimumNumberOfCalls &&
    results < options.permittedNumberOfCallsInHalfOpenState &&
    `It decides after ${count(results, 'result')}, its minimumNumberOfCalls.`;
  if (phase === 'open') {
    const fault = `${failures} of ${all} failed`;
    const text = joined([`${fault}, so the breaker for ${server} opens again.`, early]);
    return { text, title: `${server}: open again`, phrases: { fault }, focus };
  }
  const settled = `${results - failures} of ${all} ${flaws.includes('ignore-errors') ? 'got an answer' : 'succeeded'}`;
  const text = joined([`${settled}, so the breaker closes: ${server} is back in use.`, early]);
  return { text, title: `${server}: breaker closes`, weight: 'key', phrases: { settled }, focus };
}

function tellEjection({ server, phases, results, failures }: PhaseChange, world: World, run: RunSoFar): Telling {
  const { options } = balancerIn(world);
  const servers = serversOf(run.scenario);
  const fault = `${failures} of its last ${count(results, 'request')}`;
  const opens = `${server} failed ${fault}, so its breaker opens`;
  if (isPanic(phases, options)) {
    const text = `${opens}. Less than ${options.panicThreshold} % are closed, so ${BALANCER} uses all servers: panic mode.`;
    return { text, title: 'Panic mode', weight: 'key', phrases: { fault } };
  }
  const title = `${server} is ejected`;
  if (!phases.includes('closed'))
    return {
      text: `${opens}. Now every server is ejected.`,
      title: 'All servers are ejected',
      weight: 'key',
      phrases: { fault },
    };
  const before = phases.with(servers.indexOf(server), 'closed');
  const others = servers.filter((_, index) => before[index] !== 'closed');
  const queued = stateIn(serverChart, world, server)?.queue.length ?? 0;
  const isSwamped = queued > 1 && tellObstacles(world, BALANCER, [server]) === '' && overloadOf(before, world, run);
  if (isSwamped && others.length > 0) {
    const fault = `${server} is ejected too`;
    const fail = backendOf(balancerIn(world), server).lastResult === 'timeout' ? 'time out' : 'fail';
    const text = `With ${listOf(others)} ejected, the load exceeds the capacity of the rest. Requests queue up and ${fail}, so ${fault}.`;
    return {
      text,
      title: fault,
      weight: 'harm',
      phrases: { now: 'the load', settled: 'the capacity of the rest', fault },
    };
  }
  const rest = overloadOf(phases, world, run) ?? 'Any new requests go to other servers.';
  return { text: `${opens} and ejects it. ${rest}`, title, weight: 'key', phrases: { fault } };
}

/** A sentence if a steady load exceeds the capacity. A server with a wrong clock has another capacity than its options say. */
function overloadOf(phases: readonly Phase[], world: World, { scenario, trace }: RunSoFar): string | undefined {
  const { rate } = balancerIn(world).options;
  if (!isSteady(loadAt(trace, world.at), rate) || tellObstacles(world, BALANCER, [CLIENT]) !== '') return undefined;
  const capacity = capacityOf(phases, world);
  if (rate <= capacity || serversOf(scenario).some((id) => hasDrifted(id, world))) return undefined;
  return `The rest can handle at most ${capacity} of the ${rate} requests per second.`;
}
