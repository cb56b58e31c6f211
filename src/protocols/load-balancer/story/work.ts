/** What the balancer is for: the client's requests succeed. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import type {
  EndedRun,
  Job,
  Measure,
  OutcomeTelling,
  ProcessId,
  Tally,
  Trace,
  Wait,
  Work,
  World,
} from '../../../core/sim/define.ts';
import { inReach, stateIn } from '../../../core/sim/define.ts';
import { isUp } from '../../common/store-work.ts';
import { countMeasure, runningWork } from '../../common/upkeep.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import { messageOf, stepsIn } from '../algorithm/messages.ts';
import { isPanic, phasesOf, prefersIdle } from '../algorithm/policy.ts';
import { server as serverChart } from '../algorithm/server.ts';
import { callsSince, hasFailed } from './history.ts';
import { loadAt } from './load.ts';

export function work(world: World, { trace }: EndedRun): readonly Work[] {
  const isUnderWay = underWayIn(world);
  const jobs = jobsOf(trace).filter((job) => !isUnderWay(job));
  return [
    { id: 'requests', isOngoing: true, jobs, tell: tellTally, wait: 'The longest wait for a reply' },
    runningWork(world, [CLIENT], 'No requests are being sent.'),
  ];
}

/** Every run ends with some requests on their way. They are neither done nor stuck. */
function underWayIn(world: World): (job: Job) => boolean {
  if (inReach(world, BALANCER, [CLIENT, BALANCER]).length < 2) return () => false;
  const { calls } = balancerIn(world);
  const travelling = new Set(world.flights.map((flight) => String(messageOf(flight)?.payload.request)));
  return ({ id = '', status }) => status === 'waiting' && (travelling.has(id) || calls.get(id) !== undefined);
}

/** The first answer to a request counts. */
function jobsOf(trace: Trace): readonly Job[] {
  const answers = new Map(
    stepsIn('answered', trace)
      .reverse()
      .map((step) => [step.detail.request, step]),
  );
  const failures = tellFailures(trace);
  return stepsIn('ask', trace).map(({ at, detail: { request } }) => {
    const answer = answers.get(request);
    const status = answer === undefined ? 'waiting' : answer.detail.ok ? 'done' : 'refused';
    return {
      id: String(request),
      process: CLIENT,
      from: at,
      until: answer?.at,
      status,
      reason: status === 'refused' ? failures : undefined,
    };
  });
}

function tellFailures(trace: Trace): string {
  const results = stepsIn('finish', trace).map(({ detail }) => detail);
  const causes = ['timeout', 'error'].flatMap((kind) => {
    const servers = results.filter(({ result }) => result === kind).map(({ server }) => server);
    const place = new Set(servers).size === 1 ? ` at ${servers[0]}` : '';
    return servers.length === 0 ? [] : [count(servers.length, kind) + place];
  });
  const rejected = stepsIn('reject', trace).length;
  return `${BALANCER} counted ${listOf(rejected === 0 ? causes : [...causes, count(rejected, 'rejection')])}.`;
}

function tellTally({ planned, done, refused }: Tally): string {
  const all = count(planned, 'request');
  const unanswered = planned - done - refused;
  if (done === planned) return `${all} succeeded, and none failed.`;
  if (refused === 0) return `${unanswered} of ${all} got no answer.`;
  return `${refused} of ${all} failed${unanswered > 0 ? `, and ${unanswered} got no answer` : ''}.`;
}

/** By claim, what is true of every run that breaks it. */
const BREACHES = {
  'failing-is-ejected': 'A server failed again and again, but its breaker stayed closed.',
  'only-probes': 'A breaker let more probes through than its limit allows.',
  'another-chance': 'A breaker is still open after its wait, so no probe tests whether its server works again.',
} as const;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const isBroken = (id: string) => run.verdicts.some(({ claim, holds }) => claim === id && holds === false);
  const harm =
    (isBroken('failing-is-ejected') && tellIgnoredErrors(world, run)) ||
    (isBroken('only-probes') && tellFlood(world, run)) ||
    (isBroken('another-chance') && tellUnused(world));
  if (harm) return harm;
  const breach = Object.entries(BREACHES).find(([id]) => isBroken(id));
  if (breach) return { result: 'harm', text: breach[1] };
  const jobs = jobsOf(run.trace);
  const done = jobs.filter(({ status }) => status === 'done').length;
  const underWay = jobs.filter(underWayIn(world)).length;
  const safe = joined([
    tellEjections(world, run),
    underWay > 0 && `Not counted: ${count(underWay, 'request')} still under way.`,
  ]);
  // Without an ejection, the whole chart says more than any one moment.
  const isKey = ejectedServers(run).length === 0;
  if (done === 0) return { result: 'open', text: 'No request has succeeded yet.', safe, isKey };
  return { result: 'fine', text: `${count(done, 'request')} succeeded, and none failed. ${safe}`, safe, isKey };
}

function ejectedServers({ scenario, trace }: EndedRun): readonly ProcessId[] {
  const changed = new Set(stepsIn('breaker', trace).map(({ detail }) => detail.server));
  return serversOf(scenario).filter((id) => changed.has(id));
}

function tellEjections(world: World, run: EndedRun): string {
  const ejected = ejectedServers(run);
  if (ejected.length === 0) return 'No breaker opened.';
  const { backends, options } = balancerIn(world);
  if (stepsIn('breaker', run.trace).some(({ detail }) => isPanic(detail.phases, options)))
    return `Too few breakers stayed closed, so ${BALANCER} went into panic mode.`;
  const untested = backends.find(({ breaker, unanswered }) => breaker.phase === 'half-open' && unanswered === 0);
  if (untested !== undefined && isUp(world, BALANCER) && loadAt(run.trace, world.at) === 0)
    return `Without requests as probes, the breaker for ${untested.server} stays half-open.`;
  const who =
    ejected.length === backends.length
      ? 'Every server was'
      : `${listOf(ejected)} ${ejected.length === 1 ? 'was' : 'were'}`;
  const isOver = phasesOf(backends).every((phase) => phase === 'closed');
  return `${who} ejected${isOver ? ' for a while' : ''}.`;
}

function tellIgnoredErrors(world: World, { scenario, trace }: EndedRun): OutcomeTelling | undefined {
  const servers = serversOf(scenario);
  const failing = servers.find((id) => stateIn(serverChart, world, id)?.options.failing);
  const calls = callsSince(trace, 0);
  const errors = calls.filter(({ server, end }) => server === failing && end?.result === 'error').length;
  if (errors === 0) return undefined;
  const attracts = prefersIdle(balancerIn(world).options) && errors * servers.length > calls.length;
  const fault = `${calls.filter(({ server }) => server === failing).length} of ${calls.length} requests`;
  const text = `${failing} answers with errors at once${attracts ? ', so it looks least busy' : ''}. It got ${fault}, and its breaker ignores the errors.`;
  return { result: 'harm', text, phrases: { fault } };
}

function tellFlood(world: World, { trace }: EndedRun): OutcomeTelling | undefined {
  const probes = callsSince(trace, 0).filter(({ probe }) => probe);
  const rounds = stepsIn('breaker', trace).filter(({ detail }) => detail.phase === 'half-open').length;
  const limit = rounds * balancerIn(world).options.permittedNumberOfCallsInHalfOpenState;
  if (probes.length <= limit) return undefined;
  const servers = listOf([...new Set(probes.map(({ server }) => server))].sort());
  const now = `${probes.length} probes instead of ${limit}`;
  const failed = probes.filter(hasFailed).length;
  const waiting = probes.filter(({ end }) => end === undefined).length;
  if (failed + waiting === 0)
    return { result: 'harm', text: `Without a limit, ${servers} got ${now}. All succeeded.`, phrases: { now } };
  const fault =
    failed > 0 ? `${failed} of them failed` : `${waiting} of them ${waiting === 1 ? 'has' : 'have'} no answer yet`;
  const text = `Without a limit, ${servers} got ${now}. Probes are real requests, and ${fault}.`;
  return { result: 'harm', text, phrases: { now, fault } };
}

function tellUnused(world: World): OutcomeTelling | undefined {
  const { backends, options } = balancerIn(world);
  const open = backends.filter(({ breaker }) => breaker.phase === 'open').map(({ server }) => server);
  const [unused] = inReach(world, BALANCER, open);
  if (unused === undefined || isPanic(phasesOf(backends), options)) return undefined;
  const fault = 'its breaker stays open';
  const text = `${unused} is running, but no probe tests it. So ${fault}, and it gets no requests.`;
  return { result: 'harm', text, phrases: { fault } };
}

export function measures(_: World, run: EndedRun): readonly Measure[] {
  return [countMeasure('The number of servers that were ejected', ejectedServers(run).length)];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const { backends, options } = balancerIn(world);
  if (process === CLIENT)
    return {
      text: `A request stays unanswered if it or its reply is lost: ${CLIENT} does not retry.`,
      needs: [BALANCER],
    };
  if (process === BALANCER) {
    const needs = backends.filter(({ unanswered }) => unanswered > 0).map(({ server }) => server);
    return needs.length === 0 ? undefined : { text: `${BALANCER} waits for replies from ${listOf(needs)}.`, needs };
  }
  const phase = backends.find(({ server }) => server === process)?.breaker.phase ?? 'closed';
  if (phase === 'closed' || isPanic(phasesOf(backends), options)) return undefined;
  const gets = phase === 'open' ? 'no new requests' : 'only probes';
  return { text: `${process} is sent ${gets} while its breaker is ${phase}.`, needs: [BALANCER] };
}
