/** One replica: it keeps the log on disk and the state in memory, and applies entries in the order of the log. */
import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { chart, PersistentVector, rulesOver, weigh } from '../../toolkit.ts';
import { type Command, commandText, type Entry, nameOf, type Of, type ReplicaEvent, send, step } from './messages.ts';
import type { ReplicaInput } from './options.ts';
import { applyEntry, digestAfter, digestOf, EMPTY, extended, lastRequest, type State } from './state-machine.ts';

export interface Replica extends Pick<ReplicaInput, 'id' | 'options' | 'rules'> {
  /** On disk. The state is not: after a crash it is made again from the log. */
  readonly log: PersistentVector<Entry>;
  /** Puts all commands in one order, with a log of its own on its disk; it is a replica like the others besides. */
  readonly sequencer: ProcessId;
  readonly others: readonly ProcessId[];
  /** Entries applied so far, and the digest of these. */
  readonly applied: number;
  readonly logDigest: string;
  readonly state: State;
  /** Commands of clients that this replica is to answer. */
  readonly waiting: readonly Command[];
  /** Its clock's reading during the replay. */
  readonly startedAt: number;
}

type Next = Reaction<Replica>;

/** Entries in one message at most: a replica that was away for long asks again. */
const BATCH = 64;

function create({ id, processes, options, rules, reading }: ReplicaInput): Replica {
  return {
    id,
    sequencer: processes[0] ?? id,
    others: processes.filter((other) => other !== id),
    options,
    log: PersistentVector.empty(),
    applied: 0,
    logDigest: '',
    state: EMPTY,
    waiting: [],
    startedAt: reading.wall,
    rules,
  };
}

const rule = rulesOver(({ rules }: Replica) => rules, {
  request: ['number', 'the number of this request'],
  last: ['number', 'the number of the client’s last applied request, or 0'],
  index: ['number', 'the index of the first entry in the message'],
  length: ['number', 'the length of this replica’s log', ({ log }) => log.length],
  stamp: ['time', 'the time in the log entry'],
  clock: ['time', 'the time on this replica’s clock'],
});

function isSequencer({ id, sequencer }: Replica): boolean {
  return id === sequencer;
}

export const isRetry = rule('is-retry', {
  says: 'If it has applied this request last, it repeats the answer.',
  source: 'Ongaro, Ousterhout 2014, §8',
  facts: ['request', 'last'],
  is: 'request = last',
});

function handleRequest(state: Replica, event: Of<'Request'>): Next {
  const { from, payload } = event;
  const { request } = payload;
  if (isRetry(state, { request, last: lastRequest(state.state, from) }))
    return [state, [send(from, 'Reply', { request, result: state.state.sessions.get(from)?.result ?? null })]];
  const waiting = [...state.waiting.filter((one) => nameOf(one) !== nameOf(payload)), payload];
  const next = { ...state, waiting };
  return isSequencer(next) ? order(next, event) : [next, [send(next.sequencer, 'Order', payload)]];
}

/** The place in the log is the order. Whatever is not the same everywhere, such as the time, is read here once. */
function order(state: Replica, { payload, reading }: Of<'Order' | 'Request'>): Next {
  const wall = reading?.wall ?? 0;
  const entry: Entry = { ...payload, time: wall };
  const after = state.log.length;
  const [next, effects] = applyAll({ ...state, log: state.log.push(entry) }, wall, false);
  const told = state.others.map((other) => send(other, 'Entries', { after, entries: [entry] }));
  const grown = entry.op === 'append' ? [weigh(next.state.items.get(entry.key)?.text.length ?? 0)] : [];
  return [next, [step('append', { index: after + 1, command: nameOf(entry) }), ...effects, ...told, ...grown]];
}

export const leavesNoGap = rule('no-gap', {
  says: 'It takes the entries only if they leave no gap in its log.',
  source: 'Schneider 1990, §3',
  facts: ['index', 'length'],
  is: 'index <= length + 1',
});

/** Entries that follow what is there are added; where some are missing in between they are asked for, later. */
function handleEntries(state: Replica, { payload: { after, entries }, reading }: Of<'Entries'>): Next {
  const { length } = state.log;
  if (!leavesNoGap(state, { index: after + 1 })) return [state, []];
  const fresh = entries.slice(Math.max(0, length - after));
  if (fresh.length === 0) return [state, []];
  const log = fresh.reduce((all, entry) => all.push(entry), state.log);
  return applyAll({ ...state, log }, reading?.wall ?? 0, false);
}

function handleFetch(state: Replica, { from, payload: { after } }: Of<'Fetch'>): Next {
  const entries = state.log.slice(after, Math.min(after + BATCH, state.log.length));
  return [state, entries.length === 0 ? [] : [send(from, 'Entries', { after, entries })]];
}

/** After a restart that is the whole log, and each entry has the whole state read for its digest. */
function applyAll(state: Replica, wall: number, replayed: boolean): Next {
  let now = state;
  const effects: Effect[] = [];
  while (now.applied < now.log.length) {
    const [next, more] = applyNext(now, wall, replayed);
    now = next;
    effects.push(...more);
  }
  return [now, effects];
}

export const isNew = rule('is-new', {
  says: 'A command takes effect only if it is newer than its client’s last one.',
  source: 'Ongaro, Ousterhout 2014, §8',
  facts: ['request', 'last'],
  is: 'request > last',
});

export const timeOfChange = rule('time-of-change', {
  says: 'A change is stored with the time from its log entry.',
  source: 'Schneider 1990, §2',
  facts: ['stamp', 'clock'],
  gives: 'time',
  is: 'stamp',
});

/** If not, the state follows from the log alone. */
export function mayReadClock({ rules }: Replica): boolean {
  return timeOfChange.definition.id in rules;
}

function applyNext(replica: Replica, wall: number, replayed: boolean): Next {
  const entry = replica.log.get(replica.applied);
  if (entry === undefined) return [replica, []];
  const time = timeOfChange(replica, { stamp: entry.time, clock: wall });
  const effective = isNew(replica, { request: entry.request, last: lastRequest(replica.state, entry.client) });
  const { state, result } = applyEntry(replica.state, entry, time, effective);
  const [index, command] = [replica.applied + 1, nameOf(entry)];
  const logDigest = extended(replica.logDigest, entry);
  const stateDigest = mayReadClock(replica) ? digestOf(state) : digestAfter(entry, logDigest, state);
  const isThis = (one: Command) => nameOf(one) === command;
  const what = commandText(entry);
  const detail = { index, command, what, effective, replayed, log: logDigest, state: stateDigest };
  const replies = replica.waiting
    .filter(isThis)
    .map(({ client, request }) => send(client, 'Reply', { request, result }));
  const waiting = replica.waiting.filter((one) => !isThis(one));
  return [{ ...replica, applied: index, logDigest, state, waiting }, [step('apply', detail), ...replies]];
}

export const replica = chart<Replica, ReplicaEvent>(create)({
  id: 'replica',
  delays: { catchUp: (state) => state.options.catchUp },
  guards: { isSequencer },
  actions: {
    replay: (state) => applyAll(state, state.startedAt, true),
    handleRequest,
    order,
    handleEntries,
    handleFetch,
    fetchMissing: (state) => [state, [send(state.sequencer, 'Fetch', { after: state.log.length })]],
  },
  // After a crash: the whole log once more, from the first entry on.
  entry: 'replay',
  initial: 'applying',
  on: { Request: { actions: 'handleRequest' }, Fetch: { actions: 'handleFetch' } },
  states: {
    ordering: { on: { Order: { actions: 'order' } } },
    applying: {
      always: { guard: 'isSequencer', target: 'ordering' },
      on: { Entries: { actions: 'handleEntries' } },
      after: { catchUp: { target: 'applying', reenter: true, actions: 'fetchMissing' } },
    },
  },
});
