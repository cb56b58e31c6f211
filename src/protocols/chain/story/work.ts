/** What a chain is for, how well it did, and what its processes wait for. */
import { say, type Words } from '#say';
import { clientIn } from '../../common/retries.ts';
import { type Call, storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { countStaleReads, isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import {
  harmMeasure,
  inReach,
  isSame,
  joined,
  operationJobs,
  operationWork,
  tellObstacles,
  withStatus,
} from '../../toolkit.ts';
import { type Configuration, chainOf, headOf, isController } from '../algorithm/configuration.ts';
import { takesReads } from '../algorithm/reads.ts';
import { serverIn } from '../algorithm/server.ts';
import {
  controllersIn,
  leaderIn,
  tellBlockedWrites,
  tellControlWait,
  tellGap,
  tellNoLease,
  tellNoRepair,
  tellQuery,
  tellUnacked,
  tellUnready,
} from './obstacles.ts';
import { decidedChain, lostWrites } from './onlooker.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const control = tellNoControl(world, run);
  const jobs = operationJobs(run).map((job) => {
    const reason = job.status === 'waiting' && job.process && (tellStranded(job.process, world) || control);
    return reason ? { ...job, reason } : job;
  });
  return [...operationWork(run, jobs), serviceWork(world, outageOf(world, run))];
}

/** The chain works again, but this client can reach neither it nor a controller. */
function tellStranded(client: ProcessId, world: World): Words {
  const decided = decidedChain(world);
  const known = clientIn<{ configuration: Configuration }>(world, client)?.memory.configuration ?? decided;
  if (known.epoch === 0 || known.epoch >= decided.epoch || !isUp(world, client)) return '';
  const informed = [...controllersIn(world), ...chainOf(decided)];
  if (inReach(world, client, informed).length > 0 || tellBlockedWrites(world) !== '') return '';
  const repair = say`The chain is repaired and is now ${chainOf(decided).join(' → ')}, but ${client} still uses the old one.`;
  return joined([repair, tellObstacles(world, client, informed)]);
}

/** Without a control plane, writes and reads stop for different reasons. */
function tellNoControl(world: World, { trace }: RunSoFar): Words {
  const chain = chainOf(decidedChain(world));
  const gap = tellGap(world, chain);
  const readers = withStatus(world, 'up', chain)
    .flatMap((id) => serverIn(world, id) ?? [])
    .filter(takesReads);
  const lacksLeases = readers.length > 0 && readers.every((state) => tellNoLease(state, world) !== '');
  const waits = (isRead: boolean) =>
    trace.operations.some((one) => (one.op === 'read') === isRead && one.status !== 'ok');
  const controllers = controllersIn(world);
  if (gap === '' || !lacksLeases || !waits(true) || !waits(false) || leaderIn(world) !== undefined) return '';
  if (world.processes.some(({ client, status }) => client && status !== 'up')) return '';
  const cause = controllers.length > 1 ? say`No controller leads a majority` : say`${controllers[0]} is not running`;
  return say`${gap} ${cause}, so nobody repairs the chain for writes, or renews the lease that reads need.`;
}

function outageOf(world: World, { trace }: RunSoFar): Outage | undefined {
  if (hasWorkingRival(world)) return undefined;
  const chain = chainOf(decidedChain(world));
  const reason = tellBlockedWrites(world);
  if (reason !== '') return { text: 'The chain is blocked.', reason };
  const servers = chain.flatMap((id) => serverIn(world, id) ?? []);
  const reasons = servers.filter(takesReads).map((state) => tellNoLease(state, world));
  const isBlocked = reasons.every(Boolean) && trace.operations.some(({ op }) => op === 'read');
  return isBlocked ? { text: 'Reads are blocked.', reason: reasons.at(-1) } : undefined;
}

/** A flaw can give one epoch two chains, and either of them can serve the clients. */
function hasWorkingRival(world: World): boolean {
  const decided = decidedChain(world);
  return world.processes.some(({ id }) => {
    const rival = serverIn(world, id)?.configuration;
    if (rival?.epoch !== decided.epoch || isSame(chainOf(rival), chainOf(decided))) return false;
    const servers = chainOf(rival).flatMap((one) => serverIn(world, one) ?? []);
    const isReady = servers.every((state) => isSame(state.configuration, rival) && tellUnready(state, world) === '');
    return isReady && tellGap(world, chainOf(rival)) === '';
  });
}

export function measures(world: World, { trace }: RunSoFar): readonly RunResult[] {
  return [
    { name: 'The chain at the end', text: chainOf(decidedChain(world)).join(' → ') || 'not known' },
    harmMeasure(
      'lost-writes',
      'The number of acknowledged writes that the head lacks',
      lostWrites(serverIn(world, headOf(decidedChain(world))), trace).length,
    ),
    harmMeasure('stale-reads', 'The number of stale reads', countStaleReads(trace)),
  ];
}

export const { tellClient, clientWait } = storeClients({
  isServer: (id) => !isController(id),
  hindrance,
});

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = serverIn(world, process);
  if (state === undefined && !isController(process)) return clientWait(process, world, trace);
  const text = state
    ? tellUnready(state, world) ||
      joined([tellUnacked(state, world), tellNoLease(state, world) || tellQuery(state, world)])
    : tellControlWait(process, world);
  return text === '' ? undefined : { text };
}

function hindrance(call: Call, world: World): Words {
  const { client, server, operation } = call;
  const decided = decidedChain(world);
  const known = clientIn<{ configuration: Configuration }>(world, client)?.memory.configuration.epoch ?? 0;
  const state = serverIn(world, server);
  const unreachable = tellUnreachable(call, world);
  if (state === undefined && known > 0 && operation.op === 'read')
    return say`${client} has sent its read to no server.`;
  if (state === undefined || (known < decided.epoch && unreachable !== '')) {
    const needs = [...controllersIn(world), ...(server === undefined ? [] : [server])];
    return joined([say`${client} does not know the ${state ? 'new ' : ''}chain.`, tellObstacles(world, client, needs)]);
  }
  if (unreachable !== '')
    return joined([
      unreachable,
      !isUp(world, state.self.id) && chainOf(decided).includes(state.self.id) && tellNoRepair(world),
    ]);
  if (operation.op !== 'read') return tellUnready(state, world) || tellBlockedWrites(world);
  return tellNoLease(state, world) || tellUnready(state, world) || tellQuery(state, world);
}
