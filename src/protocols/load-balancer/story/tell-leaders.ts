/** The sentences on leaders: their load, and how much fails with one of them. */
import { say, type Words } from '#say';
import { hasDrifted } from '../../common/odd-timeout.ts';
import type { AtStep, ProcessId, Telling, Trace, World } from '../../toolkit.ts';
import { count, listOf, stateIn, withStatus } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { leaderFor, leaderNumber, partitionsOf } from '../algorithm/leaders.ts';
import { type Forward, lastStep, stepsIn } from '../algorithm/messages.ts';
import { SECOND } from '../algorithm/options.ts';
import type { Pool } from '../algorithm/policy.ts';
import { server as serverChart } from '../algorithm/server.ts';
import { isSteady, loadAt } from './load.ts';

/** A queue of this length is more than a short burst. */
const LONG_QUEUE = 5;

export function tellLeaderForward({ who, past, world, detail }: AtStep<Forward>): Telling | undefined {
  const { request, server, ahead } = detail;
  const despite = [leaderNumber];
  if (request === 1) {
    const { partitions } = balancerIn(world()).options;
    const text =
      partitions === 1
        ? say`${server} is the only leader, so ${who} can send requests to no other server.`
        : say`The data has ${partitions} partitions. ${who} sends each request to the leader of its partition.`;
    return { text, title: partitions === 1 ? 'One leader' : 'Leaders by partition', despite };
  }
  if (ahead !== LONG_QUEUE + 1) return undefined;
  const previous = lastStep('forward', past, (one) => one.detail.server === server && one.detail.request !== request);
  const text = previous?.detail.ahead === LONG_QUEUE ? tellBottleneck(server, world(), past) : undefined;
  return text === undefined ? undefined : { text, title: `${server} cannot keep up`, weight: 'key', despite };
}

/** A sentence if the leader's share of a steady load exceeds its capacity, and its queue shows it. */
export function tellBottleneck(server: ProcessId, world: World, trace: Trace): Words | undefined {
  const state = balancerIn(world);
  const { rate, partitions } = state.options;
  const own = stateIn(serverChart, world, server);
  if (own === undefined || own.queue.length < LONG_QUEUE || withStatus(world, 'up', [server]).length === 0)
    return undefined;
  const load = (rate * partitionsOf(state, server).length) / partitions;
  const capacity = SECOND / own.options.service;
  if (load <= capacity || hasDrifted(server, world) || !isSteady(loadAt(trace, world.at), rate)) return undefined;
  const rounded = (value: number) => Number(value.toFixed(1));
  return say`${server} is a <fault>bottleneck</fault>: ${rounded(load)} requests per second need this leader, and it can handle ${rounded(capacity)}. Its queue holds ${own.queue.length} requests.`;
}

export function tellBlastRadius(state: Pool, server: ProcessId): Words {
  const led = partitionsOf(state, server).length;
  const { partitions } = state.options;
  return led === partitions
    ? say`${server} is the only leader, so the blast radius is the whole system.`
    : say`${server} leads ${led} of ${partitions} partitions, so the blast radius is ${Math.round((100 * led) / partitions)} % of the requests.`;
}

/** For the outcome: the leaders whose requests failed, or else how many shared the load. */
export function tellLeaders(state: Pool, trace: Trace): Words {
  const leaders = state.backends.map(({ server }) => server).filter((id) => partitionsOf(state, id).length > 0);
  if (leaders.length === 1) return say`Every request depends on the only leader, ${listOf(leaders)}.`;
  const failed = stepsIn('answered', trace).filter(({ detail }) => !detail.ok);
  const hit = new Set(failed.map(({ detail }) => leaderFor(state, detail.request)));
  if (hit.size === 0) return say`${count(leaders.length, 'leader')} share the load.`;
  const spared = leaders.filter((id) => !hit.has(id));
  return spared.length === 0
    ? say`Requests failed for every leader.`
    : say`Only requests for ${listOf(leaders.filter((id) => hit.has(id)))} failed.`;
}
