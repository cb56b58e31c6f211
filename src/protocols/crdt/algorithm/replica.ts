/** A replica answers its clients at once, and tells the others afterwards: by its whole state, or by the operation. */
import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { PersistentMap, reducer, rulesOver, startTimer, weigh } from '../../toolkit.ts';
import { apply, type Data, emptyData, isSameState, markSeen, merge, prepare, type Update } from './data.ts';
import { type CrdtEvent, type Of, send, step } from './messages.ts';
import type { CrdtInput } from './options.ts';
import { compareStamps, covers, LETTERS, type Letter, type Tag, tagText, unseenIn, type Vector } from './types/ids.ts';
import { contentOf } from './words.ts';

export interface Replica {
  readonly setup: Pick<CrdtInput, 'options' | 'rules'> & {
    readonly letter: Letter;
    readonly peers: readonly ProcessId[];
  };
  readonly data: Data;
  /** The hold-back queue, oldest first. */
  readonly queue: readonly Update[];
  /** Applied before their turn, so that `data.seen` does not cover them yet. There are none with causal delivery. */
  readonly early: readonly Update[];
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
  create: ({ id, processes, options, rules }: CrdtInput) => ({
    setup: {
      options,
      rules,
      letter: LETTERS[processes.indexOf(id)] ?? '',
      peers: processes.filter((one) => one !== id),
    },
    data: emptyData(LETTERS.slice(0, processes.length)),
    queue: [],
    early: [],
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

export function hasApplied(state: Replica, tag: Tag): boolean {
  return covers(state.data.seen, tag) || state.early.some((update) => isSame(update, tag));
}

/** Equal for two replicas exactly if they have applied the same updates. */
export function updatesKey(state: Replica): string {
  return [...Object.values(state.data.seen), ...state.early.map(tagText).sort()].join();
}

export function isSame(one: Tag, other: Tag): boolean {
  return one.number === other.number && one.origin === other.origin;
}

function serve(state: Replica, { from, payload: { request, operation } }: Of<'Request'>): Next {
  const { setup, queue, early } = state;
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
  const data = markSeen(apply(state.data, update, setup.rules), update);
  const log = isByState(state) ? state.log : state.log.set(tagText(update), update);
  const news = setup.peers.map((peer) =>
    isByState(state) ? send(peer, 'State', data) : send(peer, 'Operations', { updates: [update] }),
  );
  return [
    { setup, data, queue, early, log, answered },
    [step('update', { update }), send(from, 'Reply', reply), ...news, weightOf(data)],
  ];
}

/** States may be lost, repeated and reordered: the merge takes care of all three. */
function mergeState(state: Replica, { from, payload }: Of<'State'>): Next {
  const { setup, queue, early, log, answered } = state;
  const data = merge(state.data, payload, setup.rules);
  const changed = !isSameState(data, state.data);
  return [
    changed ? { setup, data, queue, early, log, answered } : state,
    [step('merge', { from, changed, content: contentOf(data) }), weightOf(data)],
  ];
}

const rule = rulesOver(({ setup }: Replica) => setup.rules, {
  needs: ['list', 'the version vector of the operation’s origin, just before it'],
  has: ['list', 'the version vector of this replica'],
});

export const mayApply = rule('may-apply', {
  says: 'It is applied once the replica has all that the operation’s origin had seen.',
  source: 'Birman, Schiper, Stephenson 1991',
  facts: ['needs', 'has'],
  is: 'needs <= has',
});

function receive(state: Replica, { payload }: Of<'Operations'>): Next {
  const { setup, answered } = state;
  const fresh = payload.updates.filter(
    (update) => !hasApplied(state, update) && !state.queue.some((held) => isSame(held, update)),
  );
  if (fresh.length === 0) return [state, []];
  let { data, log } = state;
  const queue: Update[] = [];
  const early: Update[] = [];
  const applied: Update[] = [];
  // What an update needs has a lower timestamp, so one pass in that order releases all that can be released.
  for (const update of [...state.early, ...state.queue, ...fresh].sort(compareStamps)) {
    if (!state.early.includes(update)) {
      if (!mayApply(state, { needs: Object.values(update.needs), has: Object.values(data.seen) })) {
        queue.push(update);
        continue;
      }
      data = apply(data, update, setup.rules);
      applied.push(update);
    }
    if (unseenIn(update.needs, data.seen).length > 0) early.push(update);
    else {
      data = markSeen(data, update);
      log = log.set(tagText(update), update);
    }
  }
  const held = fresh.filter((update) => queue.includes(update) && !covers(data.seen, update));
  const steps = [
    ...applied.map((update) => step('apply', { update })),
    ...held.map((update) => step('hold', { update, missing: unseenIn(update.needs, data.seen) })),
  ];
  return [{ setup, data, queue, early, log, answered }, [...steps, weightOf(data)]];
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
