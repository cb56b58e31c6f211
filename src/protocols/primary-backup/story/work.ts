/** What a write or a failover waits for, and why some faults stop neither. */

import { count, joined } from '../../../core/base/words.ts';
import {
  inReach,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  tellObstacles,
  type Wait,
  type World,
} from '../../../core/sim/define.ts';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { isUp, type Outage } from '../../common/store-work.ts';
import { monitor } from '../algorithm/failover.ts';
import { entryAt } from '../algorithm/log.ts';
import { copiesOf } from '../algorithm/members.ts';
import { pairText } from '../algorithm/messages.ts';
import { answersNeeded, copiesNeeded, isMonitor } from '../algorithm/options.ts';
import { refusesWrites } from '../algorithm/primary.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';

export const { tellClient, clientWait } = storeClients({
  hindrance(call, world) {
    const state = stateIn(server, world, call.server);
    const unreachable = tellUnreachable(call, world);
    if (state === undefined || unreachable !== '') return unreachable;
    return call.operation.op === 'read' ? tellHeld(state, world) : tellWrites(state, world);
  },
  outage(world, isRead) {
    const needsPrimary = ['primary', 'sync'].includes(statesIn(monitor, world)[0]?.options.reads ?? '');
    return !isRead || (needsPrimary && primariesIn(world).length === 0) ? outageOf(world)?.reason : undefined;
  },
});

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(server, world, process);
  if (state === undefined && !isMonitor(process)) return clientWait(process, world, trace);
  const text = state ? tellWrites(state, world) || tellHeld(state, world) : tellFailover(process, world);
  return text === '' ? undefined : { text };
}

function tellWrites(state: Server, world: World): string {
  const { id, primary, epoch, members, log, commit, options, divergesAt } = state;
  if (primary === null) return `${id} does not know who is primary in epoch ${epoch}.`;
  if (primary !== id) return divergesAt > 0 ? `${id} cannot follow: its log differs from the primary’s.` : '';
  const obstacles = tellObstacles(world, id, members);
  if (refusesWrites(state)) return joined([`${id} hears too few backups to take writes.`, obstacles]);
  const entry = entryAt(log, commit + 1);
  if (entry === undefined) return '';
  const copies = copiesOf(state, members, commit + 1);
  const needed = copiesNeeded(options.ack, members.length);
  const has = copies < needed ? `knows of ${copies} of the ${needed} copies it needs` : 'needs more copies';
  return joined([`${id} ${has} of ${pairText(entry)}.`, obstacles]);
}

function tellHeld({ id, held, primary, members }: Server, world: World): string {
  if (held.length === 0) return '';
  const needs = members.filter((one) => primary === id || one === primary);
  return joined([`${id} holds a read until more of its log is committed.`, tellObstacles(world, id, needs)]);
}

function tellFailover(process: ProcessId, world: World): string {
  const state = stateIn(monitor, world, process);
  if (state?.primary !== null) return '';
  const { answers, members, flaws } = state;
  const needed = flaws.includes('promote-behind') ? 1 : answersNeeded(members.length);
  const text =
    answers.length < needed
      ? `${process} needs to see ${count(needed, 'log')} to promote a server, and has seen ${answers.length}.`
      : `${process} may promote none of the servers that answered.`;
  return joined([text, tellObstacles(world, process, members)]);
}

/** The servers that can store and confirm a write of this primary, itself included. */
function copiesInReach({ id, members, epoch, flaws }: Server, world: World): number {
  return inReach(world, id, members).filter((one) => {
    const other = stateIn(server, world, one);
    return other?.divergesAt === 0 && (other.epoch <= epoch || flaws.includes('no-fencing'));
  }).length;
}

function primariesIn(world: World): readonly Server[] {
  return statesIn(server, world)
    .filter(({ id, primary }) => primary === id && isUp(world, id))
    .sort((a, b) => b.epoch - a.epoch);
}

function takesWrites(state: Server, world: World): boolean {
  return !refusesWrites(state) && copiesInReach(state, world) >= copiesNeeded(state.options.ack, state.members.length);
}

export function outageOf(world: World): Outage | undefined {
  const primaries = primariesIn(world);
  if (primaries.some((one) => takesWrites(one, world))) return undefined;
  const ids = world.processes.filter(({ client }) => !client).map(({ id }) => id);
  const [primary] = primaries;
  if (primary === undefined) {
    const watcher = ids.find(isMonitor) ?? '';
    const reason = (isUp(world, watcher) && tellFailover(watcher, world)) || tellObstacles(world, undefined, ids);
    return { text: 'No primary is running.', reason };
  }
  const { id, options, members } = primary;
  const needs = `${id} needs ${copiesNeeded(options.ack, members.length)} copies of a write.`;
  const reason = tellWrites(primary, world) || joined([needs, tellObstacles(world, id, members)]);
  return { text: 'Writes are blocked.', reason };
}
