/**
 * A server serves the keys whose hashes it owns. It hands them over in three steps: stop serving, send, and delete once
 * the new owner has stored them. All its state is on disk.
 */
import { type Effect, PersistentMap, type ProcessId, type Reaction, reducer, rulesOver } from '../../toolkit.ts';
import { type Entry, type HashingEvent, type Of, send, step } from './messages.ts';
import { type HashingInput, isController, setupOf } from './options.ts';
import {
  type Change,
  FIRST_KEYS,
  FIRST_VALUE,
  HASHES,
  hashOf,
  movesOf,
  ownerAmong,
  type Placement,
} from './placement.ts';

export interface Server extends Pick<HashingInput, 'id' | 'rules'> {
  readonly controller: ProcessId;
  readonly placement: Placement;
  /** The latest one that it has heard of. A change that takes and brings it no hashes passes it by. */
  readonly change: Change;
  /** The hashes that it serves, in order. */
  readonly hashes: readonly number[];
  readonly entries: PersistentMap<Entry>;
  /** The last epoch in which it gave hashes away, and the new owners that have not yet stored theirs. */
  readonly gaveIn: number;
  readonly takers: readonly ProcessId[];
  /** By server, the last epoch in which it took hashes from there. */
  readonly tookIn: PersistentMap<number>;
}

type Next = Reaction<Server>;

export const server = reducer<Server, HashingEvent>({
  id: 'server',
  create(input: HashingInput) {
    const { id, processes, rules } = input;
    const { placement, change } = setupOf(input);
    const ownerOf = ownerAmong(placement, change.after);
    const own = FIRST_KEYS.filter((key) => ownerOf(hashOf(key)) === id);
    return {
      id,
      controller: processes.find(isController) ?? id,
      placement,
      rules,
      change,
      hashes: HASHES.filter((hash) => ownerOf(hash) === id),
      entries: withEntries(
        PersistentMap.empty(),
        own.map((key) => ({ key, value: FIRST_VALUE, requests: {} })),
      ),
      gaveIn: 0,
      takers: [],
      tookIn: PersistentMap.empty(),
    };
  },
  on: { Read: read, Write: write, Move: give, Keys: take, Stored: deleteGiven },
});

export function serves({ hashes }: Server, key: string): boolean {
  return hashes.includes(hashOf(key));
}

/** The owner of a key by the latest change that this server knows. */
export function ownerIn({ placement, change }: Server, key: string): ProcessId {
  return ownerAmong(placement, change.after)(hashOf(key));
}

/** It has no hashes, and none on their way out. */
export function isSpare({ hashes, takers }: Server): boolean {
  return hashes.length === 0 && takers.length === 0;
}

export function entriesOf({ entries }: Server): readonly Entry[] {
  return entries.entries().map(([, entry]) => entry);
}

function read(state: Server, { from, payload: { request, key } }: Of<'Read'>): Next {
  if (!serves(state, key)) return refuse(state, from, key);
  const value = state.entries.get(key)?.value ?? null;
  return [state, [step('read', { key, value }), send(from, 'Value', { request, value })]];
}

function write(state: Server, { from, payload: { request, key, value } }: Of<'Write'>): Next {
  if (!serves(state, key)) return refuse(state, from, key);
  const requests = state.entries.get(key)?.requests ?? {};
  const ack = send(from, 'Ack', { request });
  if (request <= (requests[from] ?? 0)) return [state, [ack]];
  const entries = state.entries.set(key, { key, value, requests: { ...requests, [from]: request } });
  return [{ ...state, entries }, [step('write', { key, value }), ack]];
}

function refuse(state: Server, client: ProcessId, key: string): Next {
  return [state, [step('refuse', { key, client }), send(client, 'NotHere', state.change)]];
}

const rule = rulesOver(({ rules }: Server) => rules, {
  epoch: ['number', 'the epoch in the message'],
  lastEpoch: ['number', 'the last epoch in which this server took keys from the sender, or 0'],
});

export const stopsServing = rule('stops-serving', {
  says: 'It first stops serving the hashes that it loses.',
  source: 'Redis Cluster specification, live reconfiguration',
  is: 'true',
});

/** The controller repeats `Move` until it hears `Moved`, so this also makes up for lost messages. */
function give(state: Server, { payload: change }: Of<'Move'>): Next {
  if (change.epoch < state.gaveIn) return [state, []];
  if (change.epoch === state.gaveIn) return [state, handOver(state)];
  const moves = movesOf(state.placement, change).filter(({ from }) => from === state.id);
  const leaving = new Set(moves.map(({ hash }) => hash));
  const next = {
    ...state,
    change,
    // A write that came after the keys were sent would stay behind, and be deleted with them.
    hashes: stopsServing(state) ? state.hashes.filter((hash) => !leaving.has(hash)) : state.hashes,
    gaveIn: change.epoch,
    takers: change.after.filter((one) => moves.some(({ to }) => to === one)),
  };
  const keys = entriesOf(state).flatMap(({ key }) => (leaving.has(hashOf(key)) ? [key] : []));
  return [next, [step('give', { keys }), ...handOver(next)]];
}

function handOver(state: Server): readonly Effect[] {
  const { controller, placement, change, takers, gaveIn } = state;
  if (takers.length === 0) return [send(controller, 'Moved', { epoch: gaveIn })];
  const [ownerOf, all] = [ownerAmong(placement, change.after), entriesOf(state)];
  return takers.map((to) =>
    send(to, 'Keys', { change, entries: all.filter(({ key }) => ownerOf(hashOf(key)) === to) }),
  );
}

export const keysAreNew = rule('keys-are-new', {
  says: 'It stores the keys and serves their hashes, unless it has had them before.',
  source: 'Lightcone',
  facts: ['epoch', 'lastEpoch'],
  is: 'epoch > lastEpoch',
});

function take(state: Server, { from, payload: { change, entries } }: Of<'Keys'>): Next {
  const stored = send(from, 'Stored', { epoch: change.epoch });
  // A second copy must not undo the writes since the first.
  if (!keysAreNew(state, { epoch: change.epoch, lastEpoch: state.tookIn.get(from) ?? 0 })) return [state, [stored]];
  const arriving = movesOf(state.placement, change).filter((move) => move.from === from && move.to === state.id);
  const next = {
    ...state,
    change,
    hashes: [...new Set([...state.hashes, ...arriving.map(({ hash }) => hash)])].sort((a, b) => a - b),
    entries: withEntries(state.entries, entries),
    tookIn: state.tookIn.set(from, change.epoch),
  };
  return [next, [step('take', { from, keys: entries.map(({ key }) => key), count: entries.length }), stored]];
}

function deleteGiven(state: Server, { from, payload: { epoch } }: Of<'Stored'>): Next {
  if (epoch !== state.gaveIn || !state.takers.includes(from)) return [state, []];
  const [ownerOf, all] = [ownerAmong(state.placement, state.change.after), entriesOf(state)];
  const isGiven = ({ key }: Entry) => ownerOf(hashOf(key)) === from;
  const next = {
    ...state,
    hashes: state.hashes.filter((hash) => ownerOf(hash) !== from),
    entries: withEntries(
      PersistentMap.empty(),
      all.filter((entry) => !isGiven(entry)),
    ),
    takers: state.takers.filter((one) => one !== from),
  };
  const deleted = step('delete', { to: from, keys: all.filter(isGiven).map(({ key }) => key) });
  return [next, [deleted, ...(next.takers.length === 0 ? handOver(next) : [])]];
}

function withEntries(map: PersistentMap<Entry>, entries: readonly Entry[]): PersistentMap<Entry> {
  return entries.reduce((all, entry) => all.set(entry.key, entry), map);
}
