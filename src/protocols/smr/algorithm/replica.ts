/** One replica: it keeps the log on disk and the state in memory, and applies entries in the order of the log. */
import { PersistentVector } from '../../../core/base/persistent-vector.ts';
import { chart, type Effect, type ProcessId, type Reaction, weigh } from '../../../core/sim/define.ts';
import { type Command, commandText, type Entry, nameOf, type Of, type ReplicaEvent, send, step } from './messages.ts';
import type { ReplicaInput } from './options.ts';
import { applyEntry, digestAfter, digestOf, EMPTY, extended, type State } from './state-machine.ts';

export interface Replica extends Pick<ReplicaInput, 'id' | 'options' | 'flaws'> {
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
  /** What its clock read when it started: the flaw replays by it. */
  readonly startedAt: number;
}

type Next = Reaction<Replica>;

/** Entries in one message at most: a replica that was away for long asks again. */
const BATCH = 64;

function create({ id, processes, options, flaws, reading }: ReplicaInput): Replica {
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
    flaws,
  };
}

function isSequencer({ id, sequencer }: Replica): boolean {
  return id === sequencer;
}

/** A client's command: answered where it was applied before, put in order otherwise. */
function handleRequest(state: Replica, event: Of<'Request'>): Next {
  const { from, payload } = event;
  const before = state.state.sessions.get(from);
  if (!state.flaws.includes('skip-duplicate-check') && before?.request === payload.request)
    return [state, [send(from, 'Reply', { request: payload.request, result: before.result })]];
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

/** Entries that follow what is there are added; where some are missing in between they are asked for, later. */
function handleEntries(state: Replica, { payload: { after, entries }, reading }: Of<'Entries'>): Next {
  const { length } = state.log;
  const gap = after > length;
  if (gap && !state.flaws.includes('apply-as-they-come')) return [state, []];
  const fresh = gap ? entries : entries.slice(length - after);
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

/** The flaw `operation-reads-local-clock` has the operation ask the clock of the machine that it happens to run on. */
function applyNext(replica: Replica, wall: number, replayed: boolean): Next {
  const entry = replica.log.get(replica.applied);
  if (entry === undefined) return [replica, []];
  const asksClock = replica.flaws.includes('operation-reads-local-clock');
  const time = asksClock ? wall : entry.time;
  const checksDuplicates = !replica.flaws.includes('skip-duplicate-check');
  const { state, result, effective } = applyEntry(replica.state, entry, time, checksDuplicates);
  const [index, command] = [replica.applied + 1, nameOf(entry)];
  const logDigest = extended(replica.logDigest, entry);
  const stateDigest = asksClock ? digestOf(state) : digestAfter(entry, logDigest, state);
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
