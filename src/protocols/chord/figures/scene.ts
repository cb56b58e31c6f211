/** The nodes on the circle of identifiers, with the way of the latest lookup, or else with their successors. */

import type {
  Card,
  Pointer,
  ProcessId,
  ProcessState,
  RoutingTable,
  Row,
  RunSoFar,
  Scene,
  World,
} from '../../toolkit.ts';
import { cardsOf, clientCard, MAX_ROWS, MAX_TABLES, stateOf } from '../../toolkit.ts';
import { clockwiseFrom, fingerStart, ownerOf, placeOf } from '../algorithm/identifiers.ts';
import { lastStep, messageOf } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { ringSize } from '../algorithm/options.ts';
import { type ChordNode, shortcutsOf } from '../algorithm/state.ts';
import { liveSuccessor, type Members, membersAmong, ringsOf } from '../claims/ring.ts';

/** In a larger ring finger tables take the place of the cards. */
const SMALL_RING = 6;

interface Way {
  readonly key: number;
  /** From the first node that was asked, as far as the lookup has come. */
  readonly nodes: readonly ProcessId[];
  /** The node that the lookup is travelling to, or the one that was named. */
  readonly next: ProcessId;
  readonly named: ProcessId | undefined;
}

export function scene(world: World, run: RunSoFar): Scene {
  const { processes } = run.scenario;
  const members = membersAmong(world.processes);
  const way = wayAhead(world) ?? latestWay(run);
  const isOnCircle = ({ snapshot }: ProcessState) => stateOf(node, snapshot)?.status === 'member';
  const circle = Object.fromEntries(world.processes.filter(isOnCircle).map(({ id }) => [id, placeOf(id)]));
  const owner = way?.named === undefined ? undefined : ownerOf(way.key, [...members.keys()]);
  const before = owner && clockwiseFrom(placeOf(owner), [...members.keys()]).at(-2);
  const joined = lastStep('join', run.trace)?.process;
  return {
    layout: {
      circle,
      size: ringSize(run.scenario),
      arcs: owner && before ? [{ from: placeOf(before), to: placeOf(owner), color: 'leading' }] : [],
      points: way === undefined ? [] : [{ at: way.key, text: `key ${way.key}`, color: 'leading', marked: true }],
      rule: way === undefined && processes.length <= SMALL_RING ? 'Each node points to its successor' : undefined,
      ...(processes.length > SMALL_RING && { tables: tablesOf(members, way) }),
    },
    pointers: way === undefined ? successorPointers(members, joined) : [],
    cards: cardsOf(world, (process) => {
      const state = stateOf(node, process.snapshot);
      if (state === undefined) return lookupCard(process, run);
      const rows = processes.length > SMALL_RING ? [routeRow(state)] : neighbourRows(state, members);
      const card = { rows, ...standing(state, members, way, owner) };
      return state.id === joined && way === undefined && card.tone === 'following'
        ? { ...card, role: 'has joined', tone: 'leading' }
        : card;
    }),
  };
}

/** A lookup that is still on its way from the client. */
function wayAhead({ drawnFlights }: World): Way | undefined {
  for (const flight of drawnFlights) {
    const message = messageOf(flight);
    if (message?.type === 'Lookup' && message.payload.purpose === 'client' && message.payload.path.length === 0)
      return { key: message.payload.key, nodes: [], next: flight.to, named: undefined };
  }
  return undefined;
}

/** The latest lookup of a client, unless a pointer of the ring has changed since. */
function latestWay({ trace }: RunSoFar): Way | undefined {
  const forward = lastStep('forward', trace);
  const found = lastStep('found', trace);
  const last = (found?.id ?? -1) > (forward?.id ?? -1) ? found : forward;
  if (last?.detail.purpose !== 'client') return undefined;
  if ([lastStep('successors', trace), lastStep('join', trace)].some((one) => one && one.id > last.id)) return undefined;
  const { detail } = last;
  const next = 'owner' in detail ? detail.owner : detail.to;
  return { key: detail.key, nodes: detail.path, next, named: last === found ? next : undefined };
}

/** Of the last nodes that passed the lookup on. Before that, of those that are about to. */
function tablesOf(members: Members, way: Way | undefined): readonly RoutingTable[] {
  const path = way === undefined ? [...members.keys()].slice(0, 1) : [...way.nodes, way.next];
  const passed = path.length - (way?.named === undefined ? 1 : 2);
  const start = Math.max(0, passed - MAX_TABLES);
  return path.slice(start, start + MAX_TABLES).flatMap((id, index) => {
    const state = members.get(id);
    return state?.options.fingers ? [fingerTable(state, path[start + index + 1])] : [];
  });
}

/** As in figure 4 of the paper. A long table shows its last rows, or begins with the one in use. */
function fingerTable({ id, successors, fingers, options }: ChordNode, used: ProcessId | undefined): RoutingTable {
  const all = [successors[0] ?? null, ...fingers];
  const marked = used === undefined ? -1 : all.lastIndexOf(used);
  const rows = all.map((to, index) => ({
    label: `+${1 << index}: key ${fingerStart(id, index, options.bits)}`,
    to: to ?? undefined,
    marked: index === marked,
  }));
  const start = Math.max(0, Math.min(rows.length - MAX_ROWS, marked < 0 ? rows.length : marked));
  return { of: id, title: `Fingers of ${id}`, rows: rows.slice(start, start + MAX_ROWS) };
}

function successorPointers(members: Members, joined: ProcessId | undefined): readonly Pointer[] {
  const [, second = []] = ringsOf(members);
  return [...members.values()].flatMap(({ id: from, successors: [to] }): Pointer[] => {
    if (to === undefined) return [];
    if (second.includes(from) || !members.has(to)) return [{ from, to, tone: 'fault' }];
    return [{ from, to, tone: to === joined ? 'leading' : undefined }];
  });
}

/** One value and not cells, of which a phone would show only the last two. */
function routeRow(state: ChordNode): Row {
  return { label: state.options.fingers ? 'fingers' : 'successor', value: shortcutsOf(state).map(placeOf).join(' ') };
}

function neighbourRows({ status, predecessor, successors }: ChordNode, members: Members): readonly Row[] {
  const cellOf = (id: ProcessId) => (members.has(id) ? id : { text: id, style: 'struck' as const });
  return [
    { label: 'predecessor', cells: status === 'member' ? [cellOf(predecessor)] : [] },
    { label: 'successors', cells: successors.map(cellOf) },
  ];
}

function standing({ id, status }: ChordNode, members: Members, way: Way | undefined, owner?: ProcessId): Card {
  if (status !== 'member') return {};
  if (members.has(id) && liveSuccessor(members, id) === undefined)
    return { role: '', tone: 'fault', note: 'the ring ends here' };
  const rings = ringsOf(members);
  const ring = rings.length > 1 ? rings.findIndex((one) => one.includes(id)) : -1;
  if (ring >= 0) return { role: `on ring ${ring + 1}`, tone: ring % 2 === 0 ? 'following' : 'fault' };
  if (id === owner) return { role: 'owner', tone: 'leading' };
  if (id === way?.named) return { role: 'not the owner', tone: 'fault' };
  const place = way?.nodes.indexOf(id) ?? -1;
  if (place < 0) return { role: '', tone: 'following' };
  return { role: place === 0 ? 'start' : `hop ${place}`, tone: 'now' };
}

function lookupCard(process: ProcessState, { trace, scenario }: RunSoFar): Card {
  const size = ringSize(scenario);
  return clientCard(process, trace, (operation) => [
    operation === undefined
      ? { label: 'owner', value: null }
      : { label: `owner of ${Number(operation.args?.key) % size}`, value: String(operation.answer?.result ?? '?') },
  ]);
}
