/** Why a chain stands still, as sentences. Each is empty if there is no such obstacle. */
import { say, type Words } from '#say';
import type { ProcessId, World } from '../../toolkit.ts';
import { count, inReach, isCut, joined, listOf, stateIn, tellObstacles, withStatus } from '../../toolkit.ts';
import { chainOf, isController, predecessorOf, tailOf } from '../algorithm/configuration.ts';
import { keptForLength } from '../algorithm/control.ts';
import { controlPlane, leads } from '../algorithm/control-plane.ts';
import { serverIn } from '../algorithm/server.ts';
import { inProcess, isSynced, type ServerState, successorIn } from '../algorithm/state.ts';
import { commits } from '../algorithm/updates.ts';
import { decidedChain, lacksLease, openQueries } from './onlooker.ts';

export function tellBlockedWrites(world: World): Words {
  const chain = chainOf(decidedChain(world));
  if (chain.length === 0) return joined(['There is no chain.', tellObstacles(world, undefined, controllersIn(world))]);
  const gap = tellGap(world, chain);
  if (gap !== '')
    return joined([!commitsEarly(world) && 'A write must pass the whole chain.', gap, tellNoRepair(world)]);
  const reasons = chain.flatMap((id) => serverIn(world, id) ?? []).map((state) => tellUnready(state, world));
  return reasons.find(Boolean) ?? '';
}

/** Whether the rule in force lets a server before the tail commit, even if no write has shown that yet. */
export function commitsEarly(world: World): boolean {
  const configuration = decidedChain(world);
  const servers = chainOf(configuration).flatMap((id) => serverIn(world, id) ?? []);
  return servers.slice(0, -1).some((state) => commits({ ...state, configuration }));
}

/** The servers that are not running, or else the first link that is cut. */
export function tellGap(world: World, chain: readonly ProcessId[]): Words {
  const cuts = chain.map((id, index) => tellObstacles(world, id, chain.slice(index + 1, index + 2)));
  return tellObstacles(world, undefined, chain) || (cuts.find(Boolean) ?? '');
}

/** Empty if the control plane may be about to repair the chain. */
export function tellNoRepair(world: World): Words {
  const controllers = controllersIn(world);
  const leader = leaderIn(world);
  if (leader === undefined)
    return controllers.length > 1
      ? 'No controller leads a majority, so none can repair the chain.'
      : say`${controllers[0]} is not running, so it cannot repair the chain.`;
  const chain = chainOf(decidedChain(world));
  const audible = withStatus(world, 'up', chain).filter((id) => !isCut(world, id, leader));
  if (audible.length === 0) return say`${leader} hears no server of the chain that could take over.`;
  const state = stateIn(controlPlane, world, leader);
  const kept = state ? keptForLength(state, readingOf(world, leader)) : [];
  if (kept.length > 0) return say`${leader} does not take ${listOf(kept)} out, because the chain would be too short.`;
  return audible.length === chain.length && silentAt(leader, world).length === 0
    ? say`${leader} still hears all its servers, so it repairs nothing.`
    : '';
}

/** The servers of its chain from which a controller has missed two heartbeats in a row. */
function silentAt(controller: ProcessId, world: World): readonly ProcessId[] {
  const state = stateIn(controlPlane, world, controller);
  if (state === undefined) return [];
  const since = readingOf(world, controller) - 3 * state.options.heartbeat;
  return chainOf(state.configuration).filter((id) => (state.reports[id]?.heardAt ?? since) < since);
}

export function tellControlWait(process: ProcessId, world: World): Words {
  const leader = leaderIn(world);
  if (leader === undefined)
    return joined(['No controller leads a majority.', tellObstacles(world, process, controllersIn(world))]);
  const silent = leader === process ? silentAt(process, world) : [];
  if (silent.length === 0) return '';
  return joined([say`${process} waits for a heartbeat from ${listOf(silent)}.`, tellObstacles(world, process, silent)]);
}

/** Empty if the server has its place in the newest chain, and all that its predecessor had. */
export function tellUnready(state: ServerState, world: World): Words {
  const { configuration, ready, self } = state;
  const { epoch } = configuration;
  const waiting = (text: Words, needs: readonly ProcessId[]) =>
    joined([say`${self.id} ${text}.`, tellObstacles(world, self.id, needs)]);
  if (epoch === 0 || epoch < decidedChain(world).epoch)
    return waiting(say`does not know the ${epoch === 0 ? '' : 'new '}chain`, self.controllers);
  if (isSynced(state)) return '';
  const before = predecessorOf(configuration, self.id);
  if (before !== undefined) return waiting(say`waits for ${before} to send any updates that it missed`, [before]);
  if (ready === epoch) return waiting(say`waits to be added to the chain`, self.controllers);
  return waiting(say`needs a copy of the tail’s data to rejoin`, chainOf(configuration).slice(-1));
}

export function tellUnacked(state: ServerState, world: World): Words {
  const dirty = inProcess(state).length;
  if (dirty === 0) return '';
  if (successorIn(state) === undefined) return say`${state.self.id} has not committed ${count(dirty, 'write')}.`;
  const text = say`${state.self.id} waits for ${successorIn(state)} to acknowledge ${count(dirty, 'write')}.`;
  return joined([text, tellGapAfter(state, world)]);
}

/** Between this server and the tail. */
function tellGapAfter({ configuration, self }: ServerState, world: World): Words {
  const chain = chainOf(configuration);
  return tellGap(world, chain.slice(chain.indexOf(self.id)));
}

export function tellNoLease(state: ServerState, world: World): Words {
  const { id, controllers } = state.self;
  if (!lacksLease(state, readingOf(world, id))) return '';
  return joined([say`${id} has no lease, so it answers no reads.`, tellObstacles(world, id, controllers)]);
}

export function tellQuery(state: ServerState, world: World): Words {
  const { self, configuration } = state;
  const [query] = openQueries(state, world);
  const tail = serverIn(world, tailOf(configuration));
  if (query === undefined || tail === undefined) return '';
  return joined([
    say`${self.id} waits for the tail to say which ${query.key} is committed.`,
    tellObstacles(world, self.id, [tail.self.id]) || tellNoLease(tail, world),
  ]);
}

export function controllersIn({ processes }: World): readonly ProcessId[] {
  return processes.map(({ id }) => id).filter(isController);
}

/** A running controller that leads and reaches a majority of its group. */
export function leaderIn(world: World): ProcessId | undefined {
  const all = controllersIn(world);
  return withStatus(world, 'up', all).find((id) => {
    const state = stateIn(controlPlane, world, id);
    return state !== undefined && leads(state) && 2 * inReach(world, id, all).length > all.length;
  });
}

function readingOf({ processes }: World, process: ProcessId): number {
  return processes.find(({ id }) => id === process)?.clock.monotonic ?? 0;
}
