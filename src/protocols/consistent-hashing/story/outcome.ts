/** Whether every key is served with its last value, and how evenly. */

import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  isCut,
  type Job,
  type Measure,
  type OutcomeTelling,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Tally,
  type Trace,
  tellObstacles,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { damageCount } from '../../common/request-words.ts';
import { isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import { controller } from '../algorithm/controller.ts';
import { changeText, type Entry, stepsIn } from '../algorithm/messages.ts';
import { hashOf, ownerAmong, percentOf, SIZE } from '../algorithm/placement.ts';
import { server, serves } from '../algorithm/server.ts';

export function outcome(world: World, { trace }: RunSoFar): OutcomeTelling {
  const [lost] = lostWrites(world, trace);
  if (lost !== undefined) {
    const fault = `The write ${lost.write} is lost`;
    const write = { type: 'Write', where: ({ key, value }: Entry) => `${key}=${value}` === lost.write };
    return {
      result: 'harm',
      text: `${fault}: ${lost.owner} serves that key and does not have it.`,
      phrases: { fault },
      focus: { also: [write], fault: write },
    };
  }
  const served = statesIn(server, world).flatMap(({ hashes }) => hashes);
  const doubled = served.length - new Set(served).size;
  if (doubled > 0) return { result: 'harm', text: `${percentOf(doubled)} of all hashes have two owners.` };
  const most = Math.max(0, ...statesIn(server, world).map(({ hashes }) => hashes.length));
  const settled = 'nothing is lost';
  return {
    result: 'fine',
    text: `The servers handed over ${count(movedKeys(trace), 'key')}, and ${settled}. The busiest serves ${percentOf(most)} of all hashes.`,
    phrases: { settled },
  };
}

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
    damageCount('lost writes', lostWrites(world, trace).length),
    { name: 'The share of hashes out of service', text: percentOf(unserved), cost: { value: unserved, kind: 'harm' } },
    { name: 'The number of keys handed over', text: String(movedKeys(trace)) },
  ];
}

function tellOrders({ planned, done }: Tally): string {
  if (planned === 1) return `The change of servers is ${done === 1 ? '' : 'not '}complete.`;
  return `${done} of ${planned} changes of servers ${done === 1 ? 'is' : 'are'} complete.`;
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
      const until = ended.find(({ id, detail }) => id > change.id && detail.epoch === change.detail.epoch)?.at;
      return [{ ...job, until, status: until === undefined ? 'waiting' : 'done' }];
    });
}

function outageOf(world: World): Outage | undefined {
  const unserved = unservedHashes(world);
  if (unserved === 0) return undefined;
  const away = statesIn(server, world).flatMap(({ id, hashes }) =>
    hashes.length > 0 && !isUsable(world, id) ? [id] : [],
  );
  const why = tellObstacles(world, undefined, away) || `No other process can reach ${listOf(away)}.`;
  const reason = away.length === 0 ? tellUnowned(world) : `${why} Hashing alone makes no copies.`;
  return { text: `${percentOf(unserved)} of all hashes are out of service.`, reason };
}

function tellUnowned(world: World): string {
  const giver = statesIn(server, world).find(({ takers }) => takers.length > 0);
  if (giver === undefined) return 'No server knows that it owns them.';
  return joined([
    `${giver.id} has not finished handing keys over.`,
    tellObstacles(world, giver.id, [giver.id, ...giver.takers]),
  ]);
}

function unservedHashes(world: World): number {
  return SIZE - new Set(statesIn(server, world).flatMap(({ id, hashes }) => (isUsable(world, id) ? hashes : []))).size;
}

function isUsable(world: World, process: ProcessId): boolean {
  return isUp(world, process) && world.processes.some(({ id }) => id !== process && !isCut(world, id, process));
}

/** The last writes of keys whose server has another value. */
function lostWrites(world: World, trace: Trace): readonly { readonly write: string; readonly owner: ProcessId }[] {
  const servers = statesIn(server, world);
  return [...new Map(stepsIn('write', trace).map(({ detail }) => [detail.key, detail.value]))].flatMap(
    ([key, value]) => {
      const owners = servers.filter((one) => serves(one, key));
      // A server that is handing the key over may lack a write at the new owner.
      const owner = owners.find(({ id, placement, change }) => ownerAmong(placement, change.after)(hashOf(key)) === id);
      return owner && owner.entries.get(key)?.value !== value ? [{ write: `${key}=${value}`, owner: owner.id }] : [];
    },
  );
}

function movedKeys(trace: Trace): number {
  return stepsIn('take', trace).reduce((sum, { detail }) => sum + detail.count, 0);
}
