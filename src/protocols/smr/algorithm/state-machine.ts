/** The state machine that every replica runs: keys with a text and the time of its last change, and what clients were answered. */
import { Fnv64, PersistentMap } from '../../toolkit.ts';
import * as strings from '../strings.ts';
import type { Command, Entry } from './messages.ts';

export { type Command, commandText, isSameCommand } from './messages.ts';

export type Item = { readonly text: string; readonly changed: number };

export interface State {
  readonly items: PersistentMap<Item>;
  /** By client: its last request that took effect, and the answer to it. */
  readonly sessions: PersistentMap<{ readonly request: number; readonly result: string | null }>;
}

export const EMPTY: State = { items: PersistentMap.empty(), sessions: PersistentMap.empty() };

interface Applied {
  readonly state: State;
  readonly result: string | null;
}

/** The number of the client's last request that took effect, or 0. */
export function lastRequest({ sessions }: State, client: string): number {
  return sessions.get(client)?.request ?? 0;
}

/** Deterministic: the same state and entry and time give the same state, wherever and whenever (Schneider 1990, §2). */
export function applyEntry(state: State, entry: Command, time: number, isNew: boolean): Applied {
  const { client, request } = entry;
  if (!isNew) return { state, result: state.sessions.get(client)?.result ?? null };
  const { items, result } = evaluate(state.items, entry, time);
  return { state: { items, sessions: state.sessions.set(client, { request, result }) }, result };
}

function evaluate(
  items: State['items'],
  { op, key, value }: Command,
  time: number,
): { readonly items: State['items']; readonly result: string | null } {
  const text = items.get(key)?.text;
  if (op === 'read') return { items, result: text ?? null };
  const next = op === 'append' ? (text ?? '') + (value ?? '') : (value ?? '');
  return { items: items.set(key, { text: next, changed: time }), result: null };
}

/** Equal for equal states: 16 hex digits over keys and clients in order, as JSON. With it, how long that was. */
function digestAndLength({ items, sessions }: State): readonly [digest: string, length: number] {
  const hash = new Fnv64();
  let length = 0;
  for (const [opening, map] of [
    ['[[', items],
    ['],[', sessions],
  ] as const) {
    hash.add(opening);
    for (const [place, entry] of map.entries().entries()) {
      const text = JSON.stringify(entry);
      hash.add(place === 0 ? text : `,${text}`);
      length += text.length;
    }
  }
  hash.add(']]');
  return [hash.digest(), length];
}

export function digestOf(state: State): string {
  return digestAndLength(state)[0];
}

/** Characters of a state from which its digest is worth remembering. */
const LARGE = 1000;

/** By the last entry of a log; the replicas of one run share their entries. */
const known = new WeakMap<Entry, { readonly log: string; readonly state: string }>();

/**
 * The digest of a state that follows from its log alone. Appends make a state as long as its log, and a replica that
 * starts again would read all of it once for each entry.
 */
export function digestAfter(last: Entry, logDigest: string, state: State): string {
  const before = known.get(last);
  if (before?.log === logDigest) return before.state;
  const [digest, length] = digestAndLength(state);
  if (length >= LARGE) known.set(last, { log: logDigest, state: digest });
  return digest;
}

/** The digest of a log that goes on with one more entry. */
export function extended(digest: string, entry: Entry): string {
  const hash = new Fnv64();
  hash.add(`${digest} ${JSON.stringify(entry)}`);
  return hash.digest();
}

/** `x=ab, y=1` */
export function stateText({ items }: State): string {
  return [...items.entries()].map(([key, { text }]) => `${key}=${text}`).join(', ') || strings.emptyState;
}
