/**
 * The true causal history of each write, and what replicas make of it: no replica sees any of this.
 * A write knows what its writer had been shown of the key, and all that those writes knew.
 */

import { type EventId, PersistentMap, type ProcessId, type TraceEvent } from '../../toolkit.ts';
import { type Basis, type Each, type Held, type SchemeId, type StateDetail, stepOf } from '../algorithm/messages.ts';

const SCHEMES: readonly SchemeId[] = ['dotted', 'server', 'client'];

interface Writing {
  /** Its place among all writes: what it knows has a smaller one. */
  readonly place: number;
  readonly event: EventId;
  /** By encoding: the siblings that its writer had been shown, the newest first. */
  readonly basis: Each<readonly string[]>;
}

export interface History {
  readonly writes: PersistentMap<Writing>;
  /** By encoding, replica and key: what was held last. */
  readonly held: PersistentMap<readonly string[]>;
}

/** What an encoding got wrong at a replica. */
export interface Mistake {
  readonly kind: 'lost' | 'false-sibling';
  readonly scheme: SchemeId;
  /** Whether clients are answered by it. */
  readonly answers: boolean;
  readonly replica: ProcessId;
  readonly key: string;
  /** The write that is lost, or that is kept though `by` knows it. */
  readonly id: string;
  /** Looks for the first write that knows it; undefined: none that is held does. */
  readonly by: () => string | undefined;
  /** Where `id` was written, and where the mistake was made. */
  readonly events: readonly [EventId, EventId];
}

export const noHistory: History = { writes: PersistentMap.empty(), held: PersistentMap.empty() };

type Judged = readonly [History, readonly Mistake[]];

let last: readonly [History, TraceEvent, Judged] | undefined;

/** Four claims and situations ask the same in turn, and share one history that way. */
export function judge(history: History, event: TraceEvent): Judged {
  if (last?.[0] !== history || last[1] !== event) last = [history, event, judgeAnew(history, event)];
  return last[2];
}

function judgeAnew(history: History, event: TraceEvent): Judged {
  if (event.kind === 'restart' && event.wiped) return [withEmptyDisk(history, event.process), []];
  const step = stepOf(event);
  if (step === undefined) return [history, []];
  if (step.name === 'basis') return [withWrite(history, step.detail, step.id), []];
  const { process: replica, detail } = step;
  const { key } = detail;
  let { held } = history;
  const mistakes: Mistake[] = [];
  for (const scheme of SCHEMES) {
    const now = heldIn(detail, scheme);
    if (now === undefined) continue;
    const place = `${scheme}/${replica}/${key}`;
    const before = held.get(place) ?? [];
    const ids = now.siblings.map(({ id }) => id);
    const found = [...lostOf(history, scheme, [...before, ...now.arrived], ids), ...falseOf(history, scheme, ids)];
    const answers = detail.stamps === scheme;
    for (const { kind, id, by } of found) {
      const written = history.writes.get(id)?.event ?? event.id;
      mistakes.push({ kind, id, by, scheme, answers, replica, key, events: [written, event.id] });
    }
    held = held.set(place, ids);
  }
  return [{ ...history, held }, mistakes];
}

/** A value that goes with a disk is not discarded, and another replica may still have it. */
function withEmptyDisk(history: History, replica: ProcessId | undefined): History {
  const places = history.held.entries().filter(([place]) => place.split('/')[1] === replica);
  return { ...history, held: places.reduce((held, [place]) => held.delete(place), history.held) };
}

/** What a `step state` tells of an encoding; undefined: the run does not keep it. */
export function heldIn(detail: StateDetail, scheme: SchemeId): Held | undefined {
  return detail.stamps === scheme ? detail : detail.beside[scheme];
}

function withWrite(history: History, { id, basis }: Basis, event: EventId): History {
  const { writes } = history;
  const sorted = Object.entries(basis).map(([scheme, ids]) => [scheme, newestFirst(writes, ids).map((one) => one.id)]);
  return { ...history, writes: writes.set(id, { place: writes.size, event, basis: Object.fromEntries(sorted) }) };
}

function placed(writes: History['writes'], id: string) {
  return { id, place: writes.get(id)?.place ?? -1 };
}

/** Without those that a history which is still being read does not have yet. */
function newestFirst(writes: History['writes'], ids: readonly string[]) {
  return ids
    .map((id) => placed(writes, id))
    .filter(({ place }) => place >= 0)
    .sort((a, b) => b.place - a.place);
}

type Found = Pick<Mistake, 'kind' | 'id' | 'by'>;

/** What was there or came, is not there, and is known to nothing that is. */
function lostOf(history: History, scheme: SchemeId, had: readonly string[], has: readonly string[]): readonly Found[] {
  const there = new Set(has);
  const gone = [...new Set(had)].filter((id) => !there.has(id));
  if (gone.length === 0) return [];
  const known = knownTo(history, scheme, has, gone);
  return gone.filter((id) => !known.has(id)).map((id) => ({ kind: 'lost', id, by: () => undefined }));
}

/** What is there beside a write whose writer had read it. */
export function falseOf(history: History, scheme: SchemeId, has: readonly string[]): readonly Found[] {
  const known = knownTo(history, scheme, has, has);
  const firstToKnow = (id: string) => has.find((later) => knownTo(history, scheme, [later], [id]).has(id));
  return has.filter((id) => known.has(id)).map((id) => ({ kind: 'false-sibling', id, by: () => firstToKnow(id) }));
}

/**
 * Has those of `earlier` that one of `later` knows: a walk back over what writers had read. It begins with the newest,
 * which mostly knows nearly all, and goes no further back than the oldest that is still in question.
 */
function knownTo(
  { writes }: History,
  scheme: SchemeId,
  later: readonly string[],
  earlier: readonly string[],
): ReadonlySet<string> {
  const open = newestFirst(writes, earlier);
  const waiting = (later === earlier ? [...open] : newestFirst(writes, later)).reverse();
  const known = new Set<string>();
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    while (open.length > 0 && known.has(open.at(-1)?.id ?? '')) open.pop();
    const oldest = open.at(-1)?.place ?? Number.POSITIVE_INFINITY;
    if (next.place <= oldest) continue;
    for (const id of writes.get(next.id)?.basis[scheme] ?? []) {
      const basis = placed(writes, id);
      if (basis.place < oldest) break;
      if (!known.has(id)) waiting.push(basis);
      known.add(id);
    }
  }
  return known;
}
