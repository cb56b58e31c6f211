/** How the requests ended, and what a broken breaker has done to them. */

import { say, type Words } from '#say';
import { isUp } from '../../common/store-work.ts';
import type { EndedRun, OutcomeTelling, Risk, World } from '../../toolkit.ts';
import { count, hasDeparted, inReach, joined, listOf, stateIn } from '../../toolkit.ts';
import { balancerIn, isFailure } from '../algorithm/balancer.ts';
import { hasEnoughResults, mayProbe, opens, permits } from '../algorithm/breaker.ts';
import { BALANCER, serversOf } from '../algorithm/cast.ts';
import { hasLeaders } from '../algorithm/leaders.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isPanic, panics, phasesOf, prefersIdle } from '../algorithm/policy.ts';
import { server as serverChart } from '../algorithm/server.ts';
import { heldByGc } from '../claims/claims.ts';
import { callsSince, hasFailed } from './history.ts';
import { loadAt } from './load.ts';
import { tellResponseTimes } from './response-times.ts';
import { heldByPauses, tellPauses } from './tell-gc.ts';
import { tellBottleneck, tellLeaders } from './tell-leaders.ts';
import { ejectedServers, jobsOf, underWayIn } from './work.ts';

const UNANNOUNCED: Risk = {
  text: say`${BALANCER} gets no warning of a GC pause, so it can send a request to a server that has stopped.`,
  damage: heldByGc.id,
};

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const isBroken = (id: string) => run.verdicts.some(({ claim, holds }) => claim === id && holds === false);
  if (isBroken('failing-is-ejected')) return tellIgnoredErrors(world, run);
  if (isBroken('only-probes')) return tellFlood(world, run);
  if (isBroken('another-chance')) return tellUnused(world);
  const harm = tellStuck(world, run) ?? tellBlameless(run);
  if (harm !== undefined) return { result: 'allowed', text: harm };
  const jobs = jobsOf(run.trace);
  const done = jobs.filter(({ status }) => status === 'done').length;
  const underWay = jobs.filter(underWayIn(world)).length;
  const state = balancerIn(world);
  const collects = state.options.gc !== 'off';
  const bottleneck = hasLeaders(state)
    ? state.backends.map(({ server }) => tellBottleneck(server, world, run.trace)).find(Boolean)
    : undefined;
  const safe = joined([
    hasLeaders(state)
      ? (bottleneck ?? tellLeaders(state, run.trace))
      : (!collects || ejectedServers(run).length > 0) && tellEjections(world, run),
    collects && tellPauses(run.trace),
    underWay > 0 && say`Not counted: ${count(underWay, 'request')} still under way.`,
  ]);
  // Without an ejection, the whole chart says more than any one moment.
  const isKey = ejectedServers(run).length === 0;
  if (done === 0) return { result: 'open', text: 'No request has succeeded yet.', safe, isKey };
  const plain = say`${count(done, 'request')} succeeded, and none failed.`;
  if (bottleneck !== undefined && done + underWay === jobs.length)
    return { result: 'allowed', text: say`${bottleneck} No other server can take them.`, isKey };
  if (collects && heldByPauses(run.trace) > 0) {
    // Failed requests are told after this, and matter more than response times.
    const times = done + underWay === jobs.length && tellResponseTimes(run.trace);
    return { result: 'allowed', text: joined([tellPauses(run.trace), times]), isKey };
  }
  if (collects)
    return {
      result: 'fine',
      text: say`No request failed. ${tellPauses(run.trace)} ${tellResponseTimes(run.trace)}`,
      safe,
      isKey,
      risk: state.options.gc === 'unannounced' && run.trace.steps('collect').length > 0 ? UNANNOUNCED : undefined,
    };
  return { result: 'fine', text: say`${plain} ${safe}`, assumes: [panics], plain, safe, isKey };
}

function tellStuck(world: World, run: EndedRun): Words | undefined {
  const state = balancerIn(world);
  if (!isUp(world, BALANCER) || isPanic(phasesOf(state.backends), state)) return undefined;
  const stuck = state.backends.find(
    ({ breaker, unanswered }) => breaker.phase === 'half-open' && unanswered === 0 && !permits(breaker),
  );
  if (stuck === undefined) return undefined;
  // A changed rule that would refuse the next probe has done no harm yet.
  if (!hasDeparted(run) && stuck.breaker.probes < state.options.permittedNumberOfCallsInHalfOpenState) return undefined;
  return say`The breaker for ${stuck.server} is stuck half-open: it has not decided, and allows no more probes.`;
}

function tellBlameless(run: EndedRun): Words | undefined {
  const failures = stepsIn('finish', run.trace).filter(({ detail }) => detail.result !== 'ok');
  const blameless = ejectedServers(run).find((id) => failures.every(({ detail }) => detail.server !== id));
  return blameless && say`${blameless} was ejected, although none of its requests failed.`;
}

function tellEjections(world: World, run: EndedRun): Words {
  const ejected = ejectedServers(run);
  if (ejected.length === 0) return 'No breaker opened.';
  const { backends } = balancerIn(world);
  if (stepsIn('breaker', run.trace).some(({ detail }) => isPanic(detail.phases, balancerIn(world))))
    return say`Too few breakers stayed closed, so ${BALANCER} went into panic mode.`;
  const untested = backends.find(({ breaker, unanswered }) => breaker.phase === 'half-open' && unanswered === 0);
  if (untested !== undefined && isUp(world, BALANCER) && loadAt(run.trace, world.at) === 0)
    return say`Without requests as probes, the breaker for ${untested.server} stays half-open.`;
  const who =
    ejected.length === backends.length
      ? 'Every server was'
      : `${listOf(ejected)} ${ejected.length === 1 ? 'was' : 'were'}`;
  const isOver = phasesOf(backends).every((phase) => phase === 'closed');
  return say`${who} ejected${isOver ? say` for a while` : ''}.`;
}

function tellIgnoredErrors(world: World, { scenario, trace }: EndedRun): OutcomeTelling | undefined {
  const servers = serversOf(scenario);
  const failing = servers.find((id) => stateIn(serverChart, world, id)?.options.failing);
  const calls = callsSince(trace, 0);
  const errors = calls.filter(({ server, end }) => server === failing && end?.result === 'error').length;
  if (errors === 0) return undefined;
  const attracts = prefersIdle(balancerIn(world).options) && errors * servers.length > calls.length;
  const fault = say`${calls.filter(({ server }) => server === failing).length} of ${calls.length} requests`;
  const text = say`${failing} answers with errors at once${attracts ? say`, so it looks least busy` : ''}. It got <fault>${fault}</fault>, and its breaker ignores the errors.`;
  const plain = say`${failing} answers with errors at once, and got ${fault}.`;
  return { result: 'allowed', text, assumes: [isFailure, hasEnoughResults, opens], plain };
}

function tellFlood(world: World, { trace }: EndedRun): OutcomeTelling | undefined {
  const probes = callsSince(trace, 0).filter(({ probe }) => probe);
  const rounds = stepsIn('breaker', trace).filter(({ detail }) => detail.phase === 'half-open').length;
  const limit = rounds * balancerIn(world).options.permittedNumberOfCallsInHalfOpenState;
  if (probes.length <= limit) return undefined;
  const servers = listOf([...new Set(probes.map(({ server }) => server))].sort());
  const now = say`${probes.length} probes instead of ${limit}`;
  const failed = probes.filter(hasFailed).length;
  const waiting = probes.filter(({ end }) => end === undefined).length;
  const harm = { result: 'allowed', assumes: [mayProbe], plain: say`${servers} got ${now}.` } as const;
  if (failed + waiting === 0)
    return { ...harm, text: say`Without a limit, ${servers} got <now>${now}</now>. All succeeded.` };
  const fault =
    failed > 0
      ? say`${failed} of them failed`
      : say`${waiting} of them ${waiting === 1 ? 'has' : 'have'} no answer yet`;
  const text = say`Without a limit, ${servers} got <now>${now}</now>. Probes are real requests, and <fault>${fault}</fault>.`;
  return { ...harm, text };
}

function tellUnused(world: World): OutcomeTelling {
  const state = balancerIn(world);
  const open = state.backends.filter(({ breaker }) => breaker.phase === 'open').map(({ server }) => server);
  const [unused] = inReach(world, BALANCER, open);
  if (unused === undefined || isPanic(phasesOf(state.backends), state))
    return { result: 'allowed', text: 'A breaker is still open after its wait, so no probe tests its server.' };
  const text = say`${unused} is running, but no probe tests it. So <fault>its breaker stays open</fault>, and it gets no requests.`;
  return { result: 'allowed', text };
}
