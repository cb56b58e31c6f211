/** The work of a partition, and what a record waits for. */

import { say, type Words } from '#say';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import {
  harmMeasure,
  inReach,
  joined,
  listOf,
  operationWork,
  stateIn,
  statesIn,
  tellObstacles,
} from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { controller } from '../algorithm/controller.ts';
import { hasEnoughInSync } from '../algorithm/leader.ts';
import { isController } from '../algorithm/options.ts';
import type { Replica } from '../algorithm/replica.ts';
import { idOf, latestLeader, lostRecords, producedIn } from './records.ts';
import { tellUncommitted } from './stalls.ts';
import { tellUnregistered } from './tell-refusal.ts';

export const { tellClient, clientWait } = storeClients({
  name: ({ op, value }) => (op === 'read' ? 'its read' : say`record ${value}`),
  hindrance(call, world) {
    const state = stateIn(broker, world, call.server);
    const isHeld =
      state &&
      (state.partition.leader === null || (call.operation.op !== 'read' && state.settings.options.acks === 'all'));
    return tellUnreachable(call, world) || (isHeld ? tellBrokerWait(state, world) : '');
  },
  outage: (world, isRead) => {
    const waitsForCommit = !isRead && statesIn(controller, world)[0]?.options.acks === 'all';
    return waitsForCommit || leadersIn(world).length === 0 ? outageOf(world)?.reason : undefined;
  },
});

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), serviceWork(world, outageOf(world))];
}

export function measures(world: World, { trace }: RunSoFar): readonly RunResult[] {
  const leader = latestLeader(world, trace);
  const partition = statesIn(controller, world)[0]?.partition;
  if (leader === undefined || partition === undefined) return [];
  const kept = new Set(leader.log.slice(0).map(idOf));
  const absent = leader.settings.options.acks === '0' ? producedIn(trace).filter((one) => !kept.has(idOf(one))) : [];
  const lost = new Set([...lostRecords(leader, world, trace), ...absent].map(({ value }) => value));
  return [
    harmMeasure('lost-records', 'The number of missing records', lost.size),
    harmMeasure('duplicates', 'The number of duplicates in the log', leader.log.length - kept.size),
    { name: 'The controller’s choice of leader at the end', text: partition.leader ?? 'nobody' },
    { name: 'The in-sync set at the end', text: listOf(partition.isr) || 'empty' },
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(broker, world, process);
  if (state === undefined && !isController(process)) return clientWait(process, world, trace);
  const text = state ? tellBrokerWait(state, world) : tellNoCandidate(world);
  return text === '' ? undefined : { text };
}

function tellBrokerWait(state: Replica, world: World): Words {
  const { settings, partition, proposed, log, highWatermark, followers } = state;
  const { id, minIsr, brokers } = settings;
  const waiting = (text: Words, needs: readonly ProcessId[]) =>
    joined([say`${id} ${text}.`, tellObstacles(world, id, needs)]);
  if (partition.leader === null)
    return tellUnregistered(id, world) || waiting(say`knows of no leader`, [state.controller]);
  if (partition.leader !== id)
    return inReach(world, id, [partition.leader]).length > 0
      ? ''
      : waiting(say`cannot fetch from its leader`, [partition.leader]);
  if (proposed !== null)
    return waiting(say`waits for the controller to change the in-sync set`, [state.controller, ...partition.isr]);
  const { length } = partition.isr;
  if (!hasEnoughInSync(state))
    return waiting(
      length < minIsr
        ? say`needs ${minIsr} replicas in sync, and has ${length}`
        : say`commits nothing with ${length} in sync`,
      brokers,
    );
  const record = log.get(highWatermark);
  const late = partition.isr.filter((one) => one !== id && (followers[one]?.fetch?.fetchOffset ?? 0) <= highWatermark);
  return record && late.length > 0
    ? waiting(say`waits for ${listOf(late)} to confirm ${record.value}`, late)
    : tellUncommitted(state);
}

function tellNoCandidate(world: World): Words {
  const [state] = statesIn(controller, world);
  if (state?.partition.leader !== null || !isUp(world, state.id)) return '';
  return joined(['The controller has no broker that it may elect.', tellObstacles(world, state.id, state.brokers)]);
}

/** The running brokers that act as the leader, newest first. A leader goes on without the controller. */
export function leadersIn(world: World): readonly Replica[] {
  return statesIn(broker, world)
    .filter(({ settings: { id }, partition }) => partition.leader === id && isUp(world, id))
    .sort((a, b) => b.partition.leaderEpoch - a.partition.leaderEpoch);
}

/** It may first have to shrink the in-sync set, which needs the controller. */
function canCommit(state: Replica, world: World): boolean {
  const { partition, controller: control } = state;
  const { id } = state.settings;
  const isAlike = (other: Replica['partition'] | undefined) =>
    other?.leader === id && other.leaderEpoch === partition.leaderEpoch;
  const isr = inReach(world, id, partition.isr).filter((one) => isAlike(stateIn(broker, world, one)?.partition));
  const canShrink = inReach(world, id, [control]).length > 0 && isAlike(stateIn(controller, world, control)?.partition);
  return (
    hasEnoughInSync({ ...state, partition: { ...partition, isr } }) &&
    (isr.length === partition.isr.length || canShrink)
  );
}

function outageOf(world: World): Outage | undefined {
  const leaders = leadersIn(world);
  const stall = leaders.map(tellUncommitted).find(Boolean);
  if (stall !== undefined) return { text: 'The high watermark is stuck.', reason: stall };
  if (leaders.some((one) => canCommit(one, world))) return undefined;
  const [leader] = leaders;
  const chosen = statesIn(controller, world)[0]?.partition.leader ?? undefined;
  const ids = world.processes.filter(({ client }) => !client).map(({ id }) => id);
  const obstacles = tellObstacles(
    world,
    leader?.settings.id ?? ids.find((id) => isController(id) && isUp(world, id)),
    ids,
  );
  return leader === undefined
    ? {
        text: 'The partition is offline.',
        reason: tellNoCandidate(world) || tellUnregistered(chosen, world) || obstacles,
      }
    : { text: 'No new record can be committed.', reason: tellBrokerWait(leader, world) || obstacles };
}
