/** The work of the store: to answer clients, to carry out changes of servers, and to serve every hash. */
import { say, type Words } from '#say';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import type { Job, Measure, ProcessId, RunSoFar, Tally, Wait, Work, World } from '../../toolkit.ts';
import {
  countMeasure,
  eventsOfKind,
  harmMeasure,
  isCut,
  joined,
  listOf,
  operationWork,
  stateIn,
  statesIn,
  tellObstacles,
} from '../../toolkit.ts';
import { controller } from '../algorithm/controller.ts';
import { changeText, stepsIn } from '../algorithm/messages.ts';
import { isController } from '../algorithm/options.ts';
import { percentOf, SIZE } from '../algorithm/placement.ts';
import { type Server, server, serves } from '../algorithm/server.ts';
import { lostWrites, movedKeys, needlessMoves } from './keys.ts';

export const { tellClient, clientWait } = storeClients({
  isServer: (id) => !isController(id),
  hindrance(call, world) {
    const { key } = call.operation;
    const servers = statesIn(server, world);
    const giver = servers.find((one) => one.takers.length > 0 && one.entries.get(key) !== undefined);
    if (giver === undefined || servers.some((one) => serves(one, key))) return tellUnreachable(call, world);
    return joined([
      say`No server serves ${key} while it moves.`,
      tellObstacles(world, giver.id, [giver.id, ...giver.takers]),
    ]);
  },
});

export function work(world: World, run: RunSoFar): readonly Work[] {
  const orders = {
    id: 'order',
    jobs: orderJobs(world, run),
    tell: tellOrders,
    wait: 'The time for one change of servers',
  };
  return [...operationWork(run), orders, serviceWork(world, outageOf(world))];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const unserved = unservedHashes(world);
  return [
    harmMeasure('lost-writes', 'The number of lost writes', lostWrites(world, trace).length),
    {
      id: 'unserved',
      name: 'The share of hashes out of service',
      value: unserved / SIZE,
      unit: 'share',
      text: percentOf(unserved),
      cost: { kind: 'harm' },
    },
    countMeasure('moved-keys', 'The number of keys moved by all changes together', movedKeys(trace)),
    harmMeasure('needless-moves', 'The number of needlessly moved keys', needlessMoves(trace)),
  ];
}

function tellOrders({ planned, done }: Tally): Words {
  if (planned === 1) return say`The change of servers is ${done === 1 ? '' : 'not '}complete.`;
  return say`${done} of ${planned} changes of servers ${done === 1 ? 'is' : 'are'} complete.`;
}

/** A job for each order to add or remove a server, unless the controller found nothing to do. */
function orderJobs(world: World, { scenario, trace }: RunSoFar): readonly Job[] {
  const begun = new Set(stepsIn('change', trace));
  const ended = stepsIn('changed', trace);
  const moot = new Set(eventsOfKind(trace, 'moot').map((id) => scenario.faults[trace.subject(id)]));
  return scenario.faults
    .toSorted((a, b) => a.at - b.at)
    .flatMap((fault): Job[] => {
      if (fault.kind !== 'trigger' || !/^(add|remove)/.test(fault.timer) || fault.at > world.at) return [];
      const job = { process: fault.process, from: fault.at };
      if (moot.has(fault)) return [{ ...job, status: 'abandoned', until: fault.at }];
      const change = [...begun].find(
        ({ at, detail }) => at >= fault.at && changeText(detail).replace(' ', '') === fault.timer,
      );
      if (change === undefined) {
        const isQueued = !isUp(world, fault.process) || stateIn(controller, world, fault.process)?.orders.length;
        return isQueued ? [{ ...job, status: 'waiting' }] : [];
      }
      begun.delete(change);
      const until = ended.find(({ id, detail }) => id > change.id && detail.epoch >= change.detail.epoch)?.at;
      return [{ ...job, until, status: until === undefined ? 'waiting' : 'done' }];
    });
}

function outageOf(world: World): Outage | undefined {
  const unserved = unservedHashes(world);
  if (unserved === 0) return undefined;
  const servers = statesIn(server, world);
  const away = servers.flatMap(({ id, hashes }) => (hashes.length > 0 && !isUsable(world, id) ? [id] : []));
  const giver = servers.find(({ takers }) => takers.length > 0);
  const reason =
    away.length > 0
      ? joined([tellObstacles(world, undefined, away), 'Hashing alone makes no copies.'])
      : giver && tellUnfinished(giver, world);
  return { text: say`${percentOf(unserved)} of all hashes are out of service.`, reason };
}

function tellUnfinished({ id, takers }: Server, world: World): Words {
  return joined([say`${id} has not finished handing keys over.`, tellObstacles(world, id, [id, ...takers])]);
}

function unservedHashes(world: World): number {
  return SIZE - new Set(statesIn(server, world).flatMap(({ id, hashes }) => (isUsable(world, id) ? hashes : []))).size;
}

function isUsable(world: World, process: ProcessId): boolean {
  return isUp(world, process) && world.processes.some(({ id }) => id !== process && !isCut(world, id, process));
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  return handoverWait(process, world) ?? clientWait(process, world, trace);
}

export function handoverWait(process: ProcessId, world: World): Wait | undefined {
  const takers = stateIn(server, world, process)?.takers ?? [];
  if (takers.length > 0)
    return { text: say`${process} waits for ${listOf(takers)} to confirm the keys.`, needs: takers };
  const givers = stateIn(controller, world, process)?.givers ?? [];
  if (givers.length === 0) return undefined;
  const further = givers.map((id) => tellObstacles(world, id, stateIn(server, world, id)?.takers ?? []));
  const why = tellObstacles(world, process, givers) || further.find(Boolean);
  return { text: joined([say`${process} waits for ${listOf(givers)} to report the handover done.`, why]) };
}
