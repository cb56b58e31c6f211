import { statesIn, type Trace, type TrueTime, type World } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { hasLeaders, partitionsOf } from '../algorithm/leaders.ts';
import type { Phase } from '../algorithm/messages.ts';
import { SECOND } from '../algorithm/options.ts';
import { isPanic } from '../algorithm/policy.ts';
import { server } from '../algorithm/server.ts';

/** What the servers that are not ejected can handle by their service times. With leaders, only these count. */
export function capacityOf(phases: readonly Phase[], world: World): number {
  const state = balancerIn(world);
  const usesAll = isPanic(phases, state);
  const serves = state.backends.map((one) => !hasLeaders(state) || partitionsOf(state, one.server).length > 0);
  const inUse = statesIn(server, world).filter((_, index) => serves[index] && (usesAll || phases[index] === 'closed'));
  return Math.round(10 * inUse.reduce((sum, { options }) => sum + SECOND / options.service, 0)) / 10;
}

/** The load is the client's rate, apart from the few requests that uneven delays move into another second. */
export function isSteady(load: number, rate: number): boolean {
  return Math.abs(load - rate) <= 1 + rate / 20;
}

/** The requests that reached the balancer in the second before `at`. In the first second, their gaps give the rate. */
export function loadAt(trace: Trace, at: TrueTime): number {
  const times = ['forward', 'reject']
    .flatMap((name) => trace.steps(name, trace.countAt(at - SECOND), trace.countAt(at)))
    .map((id) => trace.at(id));
  if (at > SECOND || times.length < 2) return times.length;
  const span = Math.max(...times) - Math.min(...times);
  return Math.round(((times.length - 1) * SECOND) / Math.max(span, at / 4, 1));
}
