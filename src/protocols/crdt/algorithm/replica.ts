/** A replica answers its clients at once, and tells the others afterwards: by its whole state, or by the operation. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { type Effect, type ProcessId, type Reaction, reducer, startTimer, weigh } from '../../../core/sim/define.ts';
import { apply, type Data, emptyData, isSameState, markSeen, merge, prepare, type Update } from './data.ts';
import { type CrdtEvent, type Of, send, step } from './messages.ts';
import type { CrdtInput } from './options.ts';
import { compareStamps, covers, LETTERS, type Letter, type Tag, tagText, unseenIn, type Vector } from './types/ids.ts';
import { contentOf } from './words.ts';

export interface Replica {
  readonly setup: Pick<CrdtInput, 'options' | 'flaws'> & {
    readonly letter: Letter;
    readonly peers: readonly ProcessId[];
  };
  readonly data: Data;
  /** The hold-back queue, oldest first. Without causal delivery these are applied already, and only mark duplicates. */
  readonly queue: readonly Update[];
  /** By tag, the operations that `data.seen` covers, for replicas that have missed them. */
  readonly log: PersistentMap<Update>;
  /** By client, its last request: a retry must not count twice. */
  readonly answered: PersistentMap<{ readonly request: number; readonly ok: boolean }>;
}

type Next = Reaction<Replica>;

/** The most operations of one origin in an answer to `Sync`. The next answer brings more. */
const MAX_BATCH = 64;
/** Lists are copied, but their items are shared. */
const ITEM_BYTES = 8;

export const replica = reducer<Replica, CrdtEvent | { readonly type: 'sync' }>({
  id: 'replica',
  create: ({ id, processes, options, flaws }: CrdtInput) => ({
    setup: {
      options,
      flaws,
      letter: LETTERS[processes.indexOf(id)] ?? '',
      peers: processes.filter((one) => one !== id),
    },
    data: emptyData(LETTERS.slice(0, processes.length)),
    queue: [],
    log: PersistentMap.empty(),
    answered: PersistentMap.empty(),
  }),
  start: (state) => [state, [startTimer('sync', state.setup.options.syncEvery)]],
  on: {
    Request: serve,
    State: mergeState,
    Operations: receive,
    sync: (state) => [
      state,
      [
        ...state.setup.peers.map((peer) => send(peer, 'Sync', { seen: state.data.seen })),
        startTimer('sync', state.setup.options.syncEvery),
      ],
    ],
    Sync: answerSync,
  },
});

export function isByState({ setup }: Replica): boolean {
  return setup.options.replication === 'state';
}

/** The updates that it has applied before their turn. There are none with causal delivery. */
export function appliedEarly({ setup, queue }: Replica): readonly Update[] {
  return setup.flaws.includes('no-causal-delivery') ? queue : [];
}

export function hasApplied(state: Replica, tag: Tag): boolean {
  return covers(state.data.seen, tag) || appliedEarly(state).some((update) => isSame(update, tag));
}

/** Equal for two replicas exactly if they have applied the same updates. */
export function updatesKey(state: Replica): string {
  return [...Object.values(state.data.seen), ...appliedEarly(state).map(tagText).sort()].join();
}

function isSame(one: Tag, other: Tag): boolean {
  return one.number === other.number && one.origin === other.origin;
}

function serve(state: Replica, { from, payload: { request, operation } }: Of<'Request'>): Next {
  const { setup, queue } = state;
  if (operation.op === 'read') {
    const value = state.data.registers.find(({ key }) => key === operation.key)?.value ?? null;
    return [state, [send(from, 'Reply', { request, ok: true, value })]];
  }
  const last = state.answered.get(from);
  if (last !== undefined && request <= last.request) return [state, [send(from, 'Reply', last)]];
  const update = prepare(state.data, setup.letter, operation);
  const reply = { request, ok: update !== undefined };
  const answered = state.answered.set(from, reply);
  if (update === undefined) return [{ ...state, answered }, [send(from, 'Reply', reply)]];
  const data = markSeen(apply(state.data, update), update);
  const log = isByState(state) ? state.log : state.log.set(tagText(update), update);
  const news = setup.peers.map((peer) =>
    isByState(state) ? send(peer, 'State', data) : send(peer, 'Operations', { updates: [update] }),
  );
  return [
    { setup, data, queue, log, answered },
    [step('update', { update }), send(from, 'Reply', reply), ...news, weightOf(data)],
  ];
}

/** States may be lost, repeated and reordered: the merge takes care of all three. */
function mergeState(state: Replica, { from, payload }: Of<'State'>): Next {
  const { setup, queue, log, answered } = state;
  const data = merge(state.data, payload, setup.flaws);
  const changed = !isSameState(data, state.data);
  return [
    changed ? { setup, data, queue, log, answered } : state,
    [step('merge', { from, changed, content: contentOf(data) }), weightOf(data)],
  ];
}

/** Causal delivery (Birman, Schiper, Stephenson 1991): each operation once, after all that its origin had seen. */
function receive(state: Replica, { payload }: Of<'Operations'>): Next {
  const { setup, answered } = state;
  const atOnce = setup.flaws.includes('no-causal-delivery');
  const fresh = payload.updates.filter(
    (update) => !covers(state.data.seen, update) && !state.queue.some((held) => isSame(held, update)),
  );
  if (fresh.length === 0) return [state, []];
  let { data, log } = state;
  const queue: Update[] = [];
  const applied = atOnce ? [...fresh] : [];
  if (atOnce) data = fresh.reduce(apply, data);
  // What an update needs has a lower timestamp, so one pass in that order releases all that can be released.
  for (const update of [...state.queue, ...fresh].sort(compareStamps)) {
    if (unseenIn(update.needs, data.seen).length > 0) {
      queue.push(update);
      continue;
    }
    data = markSeen(atOnce ? data : apply(data, update), update);
    log = log.set(tagText(update), update);
    if (!atOnce) applied.push(update);
  }
  const held = atOnce ? [] : fresh.filter((update) => !covers(data.seen, update));
  const steps = [
    ...applied.map((update) => step('apply', { update })),
    ...held.map((update) => step('hold', { update, missing: unseenIn(update.needs, data.seen) })),
  ];
  return [{ setup, data, queue, log, answered }, [...steps, weightOf(data)]];
}

function answerSync(state: Replica, { from, payload: { seen } }: Of<'Sync'>): Next {
  if (unseenIn(state.data.seen, seen).length === 0) return [state, []];
  if (isByState(state)) return [state, [send(from, 'State', state.data)]];
  const updates = missedBy(seen, state);
  return [state, [send(from, 'Operations', { updates }), weigh(ITEM_BYTES * updates.length)]];
}

function missedBy(seen: Vector, { data, log }: Replica): readonly Update[] {
  return unseenIn(data.seen, seen)
    .flatMap(({ origin, number }) => {
      const length = Math.min(MAX_BATCH, (data.seen[origin] ?? 0) - number + 1);
      return Array.from({ length }, (_, index) => log.get(tagText({ origin, number: number + index })) ?? []).flat();
    })
    .sort(compareStamps);
}

function weightOf({ registers, set, text }: Data): Effect {
  return weigh(ITEM_BYTES * (registers.length + set.length + text.length));
}
