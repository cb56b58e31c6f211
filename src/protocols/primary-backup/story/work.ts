/** What a write or a failover waits for. */

import { say, type Words } from '#say';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { countStaleReads, isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { count, harmMeasure, inReach, joined, operationWork, stateIn, statesIn, tellObstacles } from '../../toolkit.ts';
import { acceptsLog } from '../algorithm/backup.ts';
import { logsNeeded, monitor } from '../algorithm/failover.ts';
import { entryAt } from '../algorithm/log.ts';
import { copiesOf, quorumOf } from '../algorithm/members.ts';
import { pairText } from '../algorithm/messages.ts';
import { isMonitor } from '../algorithm/options.ts';
import { takesWrites } from '../algorithm/primary.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { lostWrites, newestLog } from './answers.ts';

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

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), serviceWork(world, outageOf(world))];
}

export function measures(world: World, { trace }: RunSoFar): readonly RunResult[] {
  const newest = newestLog(world);
  return [
    harmMeasure('lost-writes', 'The number of lost writes', newest ? lostWrites(newest, trace).length : 0),
    harmMeasure('stale-reads', 'The number of stale reads', countStaleReads(trace)),
    { name: 'The monitor’s choice of primary at the end', text: statesIn(monitor, world)[0]?.primary ?? 'nobody' },
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(server, world, process);
  if (state === undefined && !isMonitor(process)) return clientWait(process, world, trace);
  const text = state ? tellWrites(state, world) || tellHeld(state, world) : tellFailover(process, world);
  return text === '' ? undefined : { text };
}

function tellWrites(state: Server, world: World): Words {
  const { id, primary, epoch, members, log, commit, divergesAt } = state;
  if (primary === null) return say`${id} does not know who is primary in epoch ${epoch}.`;
  if (primary !== id) return divergesAt > 0 ? say`${id} cannot follow: its log differs from the primary’s.` : '';
  const obstacles = tellObstacles(world, id, members);
  if (!takesWrites(state))
    return state.inContact.length < state.options.minBackups
      ? joined([say`${id} hears too few backups to take writes.`, obstacles])
      : say`${id} refuses writes.`;
  if (quorumOf(state) > members.length) return say`${id} commits no write, even if every server has a copy.`;
  const entry = entryAt(log, commit + 1);
  if (entry === undefined) return '';
  const copies = copiesOf(state, members, commit + 1);
  const needed = quorumOf(state);
  const has = copies < needed ? say`knows of ${copies} of the ${needed} copies it needs` : 'needs more copies';
  return joined([say`${id} ${has} of ${pairText(entry)}.`, obstacles]);
}

function tellHeld({ id, held, primary, members, commit }: Server, world: World): Words {
  if (held.length === 0) return '';
  if (held.every(({ after }) => after <= commit))
    return say`${id} holds a read, although it has all that the read must see.`;
  const needs = members.filter((one) => primary === id || one === primary);
  return joined([say`${id} holds a read until more of its log is committed.`, tellObstacles(world, id, needs)]);
}

function tellFailover(process: ProcessId, world: World): Words {
  const state = stateIn(monitor, world, process);
  if (state?.primary !== null) return '';
  const { answers, members } = state;
  const needed = logsNeeded(state);
  if (needed > members.length) return say`${process} has seen ${count(answers.length, 'log')}, and promotes no server.`;
  const text =
    answers.length < needed
      ? say`${process} needs to see ${count(needed, 'log')} to promote a server, and has seen ${answers.length}.`
      : say`${process} may promote none of the servers that answered.`;
  return joined([text, tellObstacles(world, process, members)]);
}

function primariesIn(world: World): readonly Server[] {
  return statesIn(server, world)
    .filter(({ id, primary }) => primary === id && isUp(world, id))
    .sort((a, b) => b.epoch - a.epoch);
}

function canCommit(state: Server, world: World): boolean {
  const copies = inReach(world, state.id, state.members).filter((id) => {
    const other = stateIn(server, world, id);
    return other?.divergesAt === 0 && acceptsLog(other, state);
  });
  return takesWrites(state) && copies.length >= quorumOf(state);
}

function outageOf(world: World): Outage | undefined {
  const primaries = primariesIn(world);
  if (primaries.some((one) => canCommit(one, world))) return undefined;
  const ids = world.processes.filter(({ client }) => !client).map(({ id }) => id);
  const [primary] = primaries;
  if (primary === undefined) {
    const watcher = ids.find(isMonitor) ?? '';
    const reason = (isUp(world, watcher) && tellFailover(watcher, world)) || tellObstacles(world, undefined, ids);
    return { text: 'No primary is running.', reason };
  }
  const { id, members } = primary;
  const needs = quorumOf(primary) > 1 && say`${id} needs ${quorumOf(primary)} copies of a write.`;
  const reason = tellWrites(primary, world) || joined([needs, tellObstacles(world, id, members)]);
  return { text: 'Writes are blocked.', reason };
}
