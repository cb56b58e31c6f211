/** What the lock and the sessions promise. */
import type { Claim, EventId, LiveWorld, Micros, ProcessId, Situation, Step } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  highestOf,
  lowestOf,
  PersistentMap,
  situationAt,
  stateOf,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import { HEARTBEAT } from '../algorithm/ensemble.ts';
import { type Access, entryText, steps } from '../algorithm/messages.ts';
import { PAPER } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';
import { isLock } from '../algorithm/session.ts';

interface Holders {
  readonly holder: { readonly process: ProcessId; readonly session: number | null; readonly id: EventId } | null;
  readonly expired: PersistentMap<true>;
}

export const oneHolder: Claim<Holders, Step<typeof steps, 'acquire' | 'release' | 'expire'>> = {
  id: 'one-holder',
  claim: 'Of the clients whose sessions have not expired, at most one holds the lock.',
  source: `${PAPER}, §2.4`,
  on: ['acquire', 'release', 'expire'],
  start: { holder: null, expired: PersistentMap.empty() },
  observe({ holder, expired }, _, { id, process, name, detail }) {
    if (name === 'release') return [{ holder: holder?.process === process ? null : holder, expired }, undefined];
    const { session } = detail;
    if (name === 'expire') return [{ holder, expired: expired.set(String(session), true) }, undefined];
    if (expired.get(String(session))) return [{ holder, expired }, undefined];
    const next = { holder: { process, session, id }, expired };
    if (holder === null || holder.process === process || expired.get(String(holder.session))) return [next, undefined];
    const message = `${process} takes the lock although ${holder.process} has neither released it nor lost the session.`;
    return [next, broken([holder.id, id], message)];
  },
};

/** Memory: what each session last read or wrote, by key. */
export const readsInOrder: Claim<
  PersistentMap<Access & { readonly id: EventId }>,
  Step<typeof steps, 'read' | 'written'>
> = {
  id: 'reads-in-order',
  claim: 'Within a session, a client never reads an older value than it has read or written before.',
  source: `${PAPER}, §2.3, §4.4`,
  on: ['read', 'written'],
  start: PersistentMap.empty(),
  observe(seen, _, { id, process, name, detail }) {
    const key = `${process} ${detail.session} ${detail.key}`;
    const before = seen.get(key);
    if (name === 'written' || before === undefined || before.version <= detail.version)
      return [seen.set(key, { ...detail, id }), undefined];
    const message = `${process} has seen ${entryText(before)}, and then reads the older ${entryText(detail)}.`;
    return [seen, broken([before.id, id], message)];
  },
};

interface Disturbance {
  readonly id: EventId;
  readonly at: Micros;
  readonly wasWiped: boolean;
}

/** Memory: the last event after which the lock may rightly be unused for a while. */
export const lockGranted = whileTimely<Disturbance>(
  {
    id: 'lock-granted',
    claim:
      'While clients reach a majority of servers and no disk is lost, the lock does not stay unused if a client waits.',
    source: `${PAPER}, §2.3, §2.4`,
    on: ['fault', 'invoke', 'release', 'disconnect'],
    start: { id: 0, at: 0, wasWiped: false },
    observe(last, world, event) {
      const wasWiped = last.wasWiped || (event.kind === 'fault' && world.faultKind?.(event.fault) === 'wipe');
      return [{ id: event.id, at: event.at, wasWiped }, undefined];
    },
    conclude({ id, at, wasWiped }, world) {
      const living = world.clients.filter((one) => world.statusOf(one) !== 'crashed');
      const waiter = living.find((one) => isLock(stateOf(client, world.snapshotOf(one))?.operation ?? null));
      if (waiter === undefined) return upheld();
      if (wasWiped) return undecided('Nothing is promised: a server lost its disk.');
      const isBlocked = living.some((one) => waitsForItself(world, one));
      if (!isBlocked && !canWork(world, living))
        return undecided('Nothing is promised: processes are down, paused or cut off.');
      if (living.some((one) => world.snapshotOf(one).value === 'holding')) return upheld();
      // Time to elect a leader, to end a dead client's session, and to hand the lock on.
      const deadline = 2 * (highestOf(world, 'sessionTimeout') + highestOf(world, 'electionTimeout'));
      if (world.duration - at < deadline && !isBlocked) return undefined;
      return broken([id], `Nobody uses the lock, but ${waiter} still waits for it.`);
    },
  },
  longestRoundTrip,
);

/** The client sleeps behind a node that its own heartbeats keep alive, so more time would not help. */
function waitsForItself(world: LiveWorld, id: ProcessId): boolean {
  const snapshot = world.snapshotOf(id);
  const state = stateOf(client, snapshot);
  if (state === undefined || snapshot.value !== 'waiting') return false;
  const reachesServer = (one: ProcessId) =>
    world.statusOf(one) === 'up' && (one === state.server || connectedBothWays(world, one, state.server));
  const hasMajority = 2 * world.processes.filter(reachesServer).length > world.processes.length;
  if (!hasMajority || ![id, state.server].every(reachesServer)) return false;
  const [first, ...rest] = stateOf(server, world.snapshotOf(state.server))?.tree.queue ?? [];
  return first?.session === state.session && rest.some(({ name }) => name === state.node);
}

function canWork(world: LiveWorld, clients: readonly ProcessId[]): boolean {
  const servers = world.processes.filter((id) => world.statusOf(id) === 'up');
  const isInTouch = (id: ProcessId) =>
    world.statusOf(id) === 'up' && servers.every((other) => other === id || connectedBothWays(world, id, other));
  return 2 * servers.length > world.processes.length && [...servers, ...clients].every(isInTouch);
}

/** Opening a session takes up to three round trips, and must fit into a third of its timeout. */
function longestRoundTrip(world: LiveWorld): Micros {
  return Math.min(lowestOf(world, 'sessionTimeout') / 9, lowestOf(world, 'electionTimeout') - HEARTBEAT);
}

export const twoBelievers: Situation<null> = situationAt(steps, 'acquire', {
  id: 'two-believers',
  title: 'Two clients believe that they hold the lock',
  when: (_, { process }, world) =>
    world.clients.some(
      (id) => id !== process && world.statusOf(id) !== 'crashed' && world.snapshotOf(id).value === 'holding',
    ),
});
