/** What the balancer is for: the client's requests succeed. */

import { say, type Words } from '#say';
import { comingMessages } from '../../common/coming-messages.ts';
import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Job, Measure, ProcessId, Tally, Trace, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, harmMeasure, inReach, listOf } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import { messageOf, stepsIn } from '../algorithm/messages.ts';
import { isPanic, phasesOf } from '../algorithm/policy.ts';
import { answersSince } from './response-times.ts';
import { heldByPauses } from './tell-gc.ts';

export function work(world: World, { trace }: EndedRun): readonly Work[] {
  const isUnderWay = underWayIn(world);
  const jobs = jobsOf(trace).filter((job) => !isUnderWay(job));
  return [
    { id: 'requests', isOngoing: true, jobs, tell: tellTally, wait: 'The longest wait for a reply' },
    runningWork(world, [CLIENT], 'No requests are being sent.'),
  ];
}

/** Every run ends with some requests on their way. They are neither done nor stuck. */
export function underWayIn(world: World): (job: Job) => boolean {
  if (inReach(world, BALANCER, [CLIENT, BALANCER]).length < 2) return () => false;
  const { calls } = balancerIn(world);
  const travelling = new Set(comingMessages(world).map((flight) => String(messageOf(flight)?.payload?.request)));
  return ({ id = '', status }) => status === 'waiting' && (travelling.has(id) || calls.get(id) !== undefined);
}

/** The first answer to a request counts. */
export function jobsOf(trace: Trace): readonly Job[] {
  const answers = answersSince(trace, 0);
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

function tellFailures(trace: Trace): Words {
  const results = stepsIn('finish', trace).map(({ detail }) => detail);
  const causes = ['timeout', 'error'].flatMap((kind) => {
    const servers = results.filter(({ result }) => result === kind).map(({ server }) => server);
    const place = new Set(servers).size === 1 ? say` at ${servers[0]}` : '';
    return servers.length === 0 ? [] : [say`${count(servers.length, kind)}${place}`];
  });
  const rejected = stepsIn('reject', trace).length;
  return say`${BALANCER} counted ${listOf(rejected === 0 ? causes : [...causes, count(rejected, 'rejection')])}.`;
}

function tellTally({ planned, done, refused }: Tally): Words {
  const all = count(planned, 'request');
  const unanswered = planned - done - refused;
  if (done === planned) return say`${all} succeeded, and none failed.`;
  if (refused === 0) return say`${unanswered} of ${all} got no answer.`;
  return say`${refused} of ${all} failed${unanswered > 0 ? say`, and ${unanswered} got no answer` : ''}.`;
}

export function ejectedServers({ scenario, trace }: EndedRun): readonly ProcessId[] {
  const changed = new Set(stepsIn('breaker', trace).map(({ detail }) => detail.server));
  return serversOf(scenario).filter((id) => changed.has(id));
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const ejected = countMeasure('ejected', 'The number of servers that were ejected', ejectedServers(run).length);
  if (balancerIn(world).options.gc === 'off') return [ejected];
  return [
    ejected,
    harmMeasure('held-by-gc', 'The number of requests that a GC pause held up', heldByPauses(run.trace)),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = balancerIn(world);
  const { backends } = state;
  if (process === CLIENT)
    return {
      text: say`A request stays unanswered if it or its reply is lost: ${CLIENT} does not retry.`,
      needs: [BALANCER],
    };
  if (process === BALANCER) {
    const needs = backends.filter(({ unanswered }) => unanswered > 0).map(({ server }) => server);
    return needs.length === 0 ? undefined : { text: say`${BALANCER} waits for replies from ${listOf(needs)}.`, needs };
  }
  const phase = backends.find(({ server }) => server === process)?.breaker.phase ?? 'closed';
  if (phase === 'closed' || isPanic(phasesOf(backends), state)) return undefined;
  const gets = phase === 'open' ? 'no new requests' : 'only probes';
  return { text: say`${process} is sent ${gets} while its breaker is ${phase}.`, needs: [BALANCER] };
}
