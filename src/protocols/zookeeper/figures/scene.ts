/** The queue of lock nodes above the clients, and who watches whom. Servers without clients stay in the background. */

import { isLeader } from '../../raft/algorithm/embedded.ts';
import type { Card, Cell, Pointer, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { abridged, cardsOf, colored, firstInMiddle, own, stateOf } from '../../toolkit.ts';
import type { Server } from '../algorithm/connections.ts';
import { isServing } from '../algorithm/ensemble.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { isLock } from '../algorithm/session.ts';
import { dataOf, hasExpired, hasNode, type Tree } from '../algorithm/tree.ts';
import { believesItHolds, clientsIn, isOrphan, newestTree, type SeenClient } from '../story/overview.ts';

interface View extends RunSoFar {
  readonly world: World;
  readonly tree: Tree;
  readonly clients: readonly SeenClient[];
  readonly showsLock: boolean;
  /** The run is about data: its first request is not for the lock. */
  readonly showsUpdates: boolean;
  readonly keys: readonly string[];
}

/** More would not fit on a card. */
const MAX_KEYS = 2;
const NODES_PER_ROW = 3;
const LONGEST_TEXT = 16;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const keys = [...new Set(scenario.workload.map(({ key }) => key))].filter(Boolean).slice(0, MAX_KEYS);
  const showsLock = keys.length === 0 || scenario.workload.some(isLock);
  const showsUpdates = scenario.workload.slice(0, 1).some((request) => !isLock(request));
  const clients = clientsIn(world);
  const view: View = { world, scenario, trace, tree: newestTree(world), clients, showsLock, showsUpdates, keys };
  return {
    layout: {
      rows: [serverOrder(view), scenario.clients].filter((row) => row.length > 0),
      // In a column, a server's card would hide the front of the queue.
      fixed: clients.length <= NODES_PER_ROW,
    },
    cards: cardsOf(world, ({ id, snapshot }) => {
      const state = stateOf(server, snapshot);
      const client = clients.find((one) => one.id === id);
      return state ? serverCard(state, view) : client ? clientCard(client, view) : {};
    }),
    pointers: clients.flatMap((client) => watchPointer(client, view)),
  };
}

/** The first server stands above the middle of a queue. A single client stands between the two that it tries first. */
function serverOrder({ scenario: { processes, clients }, showsLock }: View): readonly ProcessId[] {
  if (!showsLock) return processes;
  return clients.length > 1 ? firstInMiddle(processes) : [...processes.slice(0, 1), ...processes.slice(1).reverse()];
}

function serverCard({ id, member, tree }: Server, view: View): Card {
  const { clients, keys, showsLock } = view;
  const nodes = [...justDeleted(tree, view), ...tree.queue.map(({ name }) => name)];
  const cells = nodes.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)).map((node) => nodeCell(node, tree, view));
  return {
    role: isLeader(member) ? 'leader' : isServing(member) ? 'follower' : 'no leader',
    tone: 'neutral',
    idle: showsLock && member.raft.value === 'follower' && !clients.some((one) => one.server === id),
    rows: [
      ...(showsLock ? queueRows(cells, clients.length) : []),
      ...keys.map((key) => valueRow(key, dataOf(tree, key).value)),
      ...(view.showsUpdates ? [{ label: 'updates', value: tree.zxid }] : []),
    ],
  };
}

/** A row that overflows shows only its end, so a long queue has a separate row for its front. */
function queueRows(cells: readonly Cell[], clients: number): readonly Row[] {
  if (clients <= NODES_PER_ROW) return [{ label: 'lock queue', cells }];
  return [
    { label: 'lock queue', cells: cells.slice(0, 2) },
    { label: 'further back', cells: cells.slice(2) },
  ];
}

/** The nodes that the tree's latest transaction removed. */
function justDeleted({ zxid }: Tree, { trace }: View): readonly string[] {
  const [deleted] = stepsIn('delete', trace, { latest: 1 });
  if (deleted?.detail.zxid === zxid) return [deleted.detail.node];
  const [expired] = stepsIn('expire', trace, { latest: 1 });
  return expired?.detail.zxid === zxid ? expired.detail.nodes : [];
}

function nodeCell(text: string, tree: Tree, view: View): Cell {
  if (!hasNode(tree, text)) return { text, color: 'fault', style: 'struck' };
  if (view.tree.queue.some((one) => one.name === text && isOrphan(one, view.clients)))
    return { text, color: 'fault', style: 'solid' };
  return tree.queue[0]?.name === text ? { text, color: 'leading', style: 'solid' } : { text, color: 'following' };
}

function valueRow(label: string, value: string | null | undefined): Row {
  return { label: abridged(label, LONGEST_TEXT), cells: colored(value && abridged(value, LONGEST_TEXT), 'solid') };
}

function clientCard(client: SeenClient, view: View): Card {
  const rows = [
    ...(view.showsLock ? lockRows(client, view) : []),
    ...(view.keys.length > 0 ? dataRows(client, view) : []),
  ];
  return { ...standing(client, view), rows, idle: client.xid === 0 };
}

function lockRows(client: SeenClient, view: View): readonly Row[] {
  const { tree } = view;
  const { faults, clients } = view.scenario;
  const node = client.node ?? lastReleased(client, view);
  const owned = tree.queue.filter((one) => one.client === client.id).map(({ name }) => name);
  const cells = (owned.length > 0 || node === undefined ? owned : [node]).map((name) => nodeCell(name, tree, view));
  // A paused card does not show its role.
  const hasPause = faults.some((fault) => fault.kind === 'pause' && clients.includes(fault.process));
  return [
    { label: 'own node', cells },
    ...(faults.length > 0 || hasExpired(tree, client.id, client.session) ? [sessionRow(client, view)] : []),
    ...(hasPause ? [{ label: 'believes', value: believesItHolds(client) ? 'I have the lock' : null }] : []),
  ];
}

function lastReleased({ id, phase }: SeenClient, { trace }: View): string | undefined {
  return phase === 'idle' ? stepsIn('release', trace, { process: id, latest: 1 })[0]?.detail.node : undefined;
}

/** A countdown appears when the client has stopped, or its heartbeat is overdue. */
function sessionRow({ id, session, status, options }: SeenClient, { world, tree }: View): Row {
  if (session === null) return { label: 'session', value: null };
  if (hasExpired(tree, id, session)) return { label: 'session', cells: [{ text: 'expired', color: 'fault' }] };
  const left = timeLeft(world, id);
  if (left === undefined || (status === 'up' && 2 * left > options.sessionTimeout))
    return { label: 'session', value: 'alive' };
  return { label: 'time left', level: Math.min(left, options.sessionTimeout), of: options.sessionTimeout };
}

/** Until a leader ends the client's session, unless it hears from it. */
function timeLeft(world: World, client: ProcessId): number | undefined {
  const timer = world.processes
    .flatMap(({ timers }) => timers)
    .findLast(({ name, peer }) => name === 'sessionTimeout' && peer === client);
  return timer && Math.max(0, timer.dueAt - world.at);
}

function dataRows({ id, zxid }: SeenClient, { trace, showsUpdates }: View): readonly Row[] {
  const last = (name: 'read' | 'written') => stepsIn(name, trace, { process: id, latest: 1 })[0]?.detail.value;
  return [
    valueRow('wrote', last('written')),
    valueRow('read', last('read')),
    ...(showsUpdates ? [{ label: 'updates seen', value: zxid }] : []),
  ];
}

const ROLES: Readonly<Record<string, string>> = {
  connecting: 'connects',
  disconnected: 'connects',
  creating: 'joins',
  listing: 'checks',
  waiting: 'sleeps',
  releasing: 'releases',
};

function standing(client: SeenClient, view: View): Card {
  const { tree } = view;
  const { id, phase, node, watched, session } = client;
  if (believesItHolds(client)) {
    if (hasExpired(tree, id, session)) return { role: 'uses the lock', tone: 'fault' };
    return { role: 'has the lock', tone: tree.queue[0]?.name === node ? 'leading' : 'fault' };
  }
  if (phase === 'listing' && watched !== null) {
    const isInVain = client.options.watch === 'lowest' && tree.queue[0]?.name !== node;
    return { role: 'wakes up', tone: 'now', note: isInVain ? 'woke for nothing' : undefined };
  }
  if (phase === 'waiting' && tree.queue.some((one) => one.name === watched && one.session === session))
    return { role: 'sleeps', tone: 'fault', note: `waits for own ${watched}` };
  return { role: own(ROLES, phase) ?? (lastReleased(client, view) ? 'released' : ''), tone: 'neutral' };
}

function watchPointer({ id, node, watched, phase, status }: SeenClient, { trace, tree }: View): readonly Pointer[] {
  const hasJumpedQueue = phase === 'holding' && tree.queue.findIndex(({ name }) => name === node) > 0;
  if ((watched === null && !hasJumpedQueue) || status === 'crashed') return [];
  const owner = stepsIn('watch', trace, { process: id, latest: 1 })[0]?.detail.owner ?? id;
  if (owner === id) return [];
  return [{ from: id, to: owner, label: phase === 'waiting' ? 'watches' : 'watched', tone: 'following' }];
}
