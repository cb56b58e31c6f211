/** A replica keeps the newest entry of each key. It never coordinates: clients count the quorums. */

import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { PersistentMap, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Entry, isNewer, tagOf } from './entry.ts';
import { childrenOf, EMPTY_TREE, hashAt, isLeaf, leafOf, ROOT, type Tree, withEntry } from './merkle.ts';
import { type Of, type QuorumEvent, type Route, send, step } from './messages.ts';
import { type QuorumInput, replicasOf, type Settings } from './options.ts';

export interface Replica extends Settings {
  readonly entries: PersistentMap<Entry>;
  readonly tree: Tree;
  /** The other replicas, in the order in which it will compare trees with them. */
  readonly peers: readonly ProcessId[];
}

type Next = Reaction<Replica>;

const rule = rulesOver(({ rules }: Replica) => rules, {
  tag: ['ballot', 'the version and the writer of the value that arrives'],
  myTag: ['ballot', 'the version and the writer of this replica’s value'],
  version: ['number', 'the version of the value that arrives'],
  myVersion: ['number', 'the version of this replica’s value, or 0'],
  isStored: ['condition', 'whether the replica has just stored this write'],
});

export const replica = reducer<Replica, QuorumEvent | { readonly type: 'compare' }>({
  id: 'replica',
  create: ({ id, processes, options, rules }: QuorumInput) => {
    const replicas = replicasOf(processes);
    const place = replicas.indexOf(id);
    const peers = [...replicas.slice(place + 1), ...replicas.slice(0, place)];
    return { options, rules, entries: PersistentMap.empty(), tree: EMPTY_TREE, peers };
  },
  start(state, { id, processes }) {
    const { antiEntropy, compareEvery } = state.options;
    // The replicas take turns, so that one comparison can be followed at a time.
    const offset = Math.floor((compareEvery * replicasOf(processes).indexOf(id)) / (state.peers.length + 1));
    return [state, antiEntropy ? [startTimer('compare', compareEvery + offset)] : []];
  },
  on: {
    Read: (state, { from, payload: { request, key } }) => [
      state,
      [send(from, 'Value', { request, entry: state.entries.get(key) ?? null })],
    ],
    Write: handleWrite,
    Repair: (state, { payload }) => store(state, [payload.entry], 'repair', []),
    Handoff: (state, { from, payload }) =>
      store(state, [payload.entry], 'handoff', [send(from, 'HandoffAck', payload)]),
    compare: sendRoot,
    Hashes: descend,
    Entries: exchange,
  },
});

export const keepsValues = rule('keeps-values', {
  says: 'A replica’s values stay on disk, with their tags.',
  source: 'Gifford 1979',
  is: 'true',
});

export function replicaStorage(state: Replica): Partial<Replica> {
  return keepsValues(state) ? { entries: state.entries, tree: state.tree } : {};
}

export const acknowledges = rule('acknowledges', {
  says: 'It acknowledges every Write. An older one counts as overwritten at once.',
  source: 'Attiya, Bar-Noy, Dolev 1995',
  facts: ['isStored'],
  is: 'true',
});

function handleWrite(state: Replica, { from, payload: { request, entry } }: Of<'Write'>): Next {
  const [next, stored] = store(state, [entry], 'write', []);
  return [
    next,
    acknowledges(state, { isStored: stored.length > 0 }) ? [...stored, send(from, 'Ack', { request })] : stored,
  ];
}

export const replaces = rule('replaces', {
  says: 'It stores a value only if its tag is higher.',
  source: 'Attiya, Bar-Noy, Dolev 1995; Lynch, Shvartsman 1997',
  facts: ['tag', 'myTag', 'version', 'myVersion'],
  is: 'tag > myTag',
});

function takes(state: Replica, entry: Entry, held: Entry | undefined): boolean {
  return replaces(state, {
    tag: tagOf(entry),
    myTag: tagOf(held),
    version: entry.version,
    myVersion: held?.version ?? 0,
  });
}

/** Whether it lacks this entry of another replica. Where its rule prefers neither entry, the tags decide. */
export function isBehind(state: Replica, entry: Entry | undefined): boolean {
  const held = entry && state.entries.get(entry.key);
  const isOrdered = entry && held && takes(state, entry, held) !== takes(state, held, entry);
  return isOrdered ? takes(state, entry, held) : isNewer(entry, held);
}

function store(state: Replica, received: readonly Entry[], by: Route, replies: readonly Effect[]): Next {
  let { entries, tree } = state;
  const stored: Effect[] = [];
  for (const entry of received) {
    const held = entries.get(entry.key);
    if (!takes(state, entry, held)) continue;
    entries = entries.set(entry.key, entry);
    if (state.options.antiEntropy) tree = withEntry(tree, held, entry);
    stored.push(step('store', { entry, by }));
  }
  const { options, rules, peers } = state;
  return [{ options, rules, entries, tree, peers }, [...stored, ...replies]];
}

function sendRoot(state: Replica): Next {
  const [peer, ...others] = state.peers;
  if (peer === undefined) return [state, []];
  return [
    { ...state, peers: [...others, peer] },
    [sendHashes(state, peer, [ROOT]), startTimer('compare', state.options.compareEvery)],
  ];
}

function sendHashes({ tree }: Replica, to: ProcessId, nodes: readonly number[]): Effect {
  return send(to, 'Hashes', { hashes: nodes.map((node) => ({ node, hash: hashAt(tree, node) })) });
}

/** Dynamo §4.7: equal hashes end the comparison of a branch. Below the others it goes on, down to the keys. */
function descend(state: Replica, { from, payload }: Of<'Hashes'>): Next {
  const nodes = payload.hashes.filter(({ node, hash }) => hashAt(state.tree, node) !== hash).map(({ node }) => node);
  if (nodes.length === 0) return [state, []];
  const next = nodes.every(isLeaf)
    ? send(from, 'Entries', { leaves: nodes, entries: entriesUnder(state, nodes) })
    : sendHashes(state, from, nodes.flatMap(childrenOf));
  return [state, [step('differ', { peer: from, nodes }), next]];
}

function exchange(state: Replica, { from, payload: { leaves, entries } }: Of<'Entries'>): Next {
  const theirs = new Map(entries.map((entry) => [entry.key, entry]));
  const newer = entriesUnder(state, leaves).filter((entry) => isNewer(entry, theirs.get(entry.key)));
  const replies = newer.length === 0 ? [] : [send(from, 'Entries', { leaves: [], entries: newer })];
  return store(state, entries, 'anti-entropy', replies);
}

function entriesUnder({ entries }: Replica, leaves: readonly number[]): readonly Entry[] {
  return entries.entries(({ key }) => leaves.includes(leafOf(key))).map(([, entry]) => entry);
}
