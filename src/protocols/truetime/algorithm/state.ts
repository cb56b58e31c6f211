/** One server: it gives each write a timestamp, and tells nobody of it before that time has surely passed. */

import { NO_REQUESTS, type RequestQueue, withoutFirstRequest, withRequest } from '../../common/request-queue.ts';
import type { ProcessId, ProcessInput, Reaction, RuleChanges, WithReading } from '../../toolkit.ts';
import { capped, PersistentMap, rulesOver, startTimer } from '../../toolkit.ts';
import { intervalAt, type Of, type Offset, type Request, type Stamped, send, step } from './messages.ts';
import type { TruetimeOptions } from './options.ts';

/** A clock that was set back by hours is read again after this long, µs. */
const MAX_SLEEP = 1_000_000;
/** Keeps the timestamps of a changed rule within exact arithmetic, µs. */
const MAX_TIMESTAMP = 1e15;

/** On disk before anything is answered. */
interface Stable {
  readonly store: PersistentMap<{ readonly value: string; readonly timestamp: number }>;
  /** The highest timestamp given so far, kept or not. */
  readonly highest: number;
  readonly answered: PersistentMap<{ readonly request: number; readonly result: string | null }>;
}

type ClientRequest = Request & { readonly client: ProcessId };

export interface ServerState extends Stable, RequestQueue<ClientRequest> {
  readonly peers: readonly ProcessId[];
  readonly options: TruetimeOptions;
  /** By peer: up to where nothing will come from it any more. */
  readonly safe: Readonly<Record<ProcessId, number>>;
  /** A write that has its timestamp and waits for it to pass. */
  readonly pending: (ClientRequest & { readonly timestamp: number }) | null;
  /** Local µs that the wait still takes by the clock. */
  readonly wait: number;
  /** The peers whose latest offset was too large, and when that was on the monotonic clock. */
  readonly far: readonly (Offset & { readonly at: number })[];
  readonly hasStopped: boolean;
  readonly rules: RuleChanges;
}

export type ServerInput = ProcessInput<TruetimeOptions>;
type Next = Reaction<ServerState>;

export function createState({ id, processes, options, rules }: ServerInput): ServerState {
  return {
    peers: processes.filter((other) => other !== id),
    options,
    safe: {},
    store: PersistentMap.empty(),
    highest: 0,
    answered: PersistentMap.empty(),
    ...NO_REQUESTS,
    pending: null,
    wait: 0,
    far: [],
    hasStopped: false,
    rules,
  };
}

/** What is promised is kept: later writes get timestamps above it. A snapshot up to the least promise is complete. */
export function sendSafeTime(state: ServerState, { reading }: WithReading): Next {
  const { pending, highest, peers, options } = state;
  const { earliest } = intervalAt(reading.wall, options.epsilon);
  const until = pending === null ? Math.max(highest, earliest) : pending.timestamp - 1;
  return [
    { ...state, highest: Math.max(highest, until) },
    [...peers.map((peer) => send(peer, 'Safe', { until })), startTimer('safeInterval', options.safeInterval)],
  ];
}

export function handleSafeTime(state: ServerState, { from, payload }: Of<'Safe'>): Next {
  const until = Math.max(payload.until, state.safe[from] ?? 0);
  return [{ ...state, safe: { ...state.safe, [from]: until } }, []];
}

/** Requests are served one after the other; copies of what is under way are ignored. */
export function enqueue(state: ServerState, { from, payload }: Of<'Request'>): Next {
  const before = state.answered.get(from);
  if (before !== undefined && payload.request <= before.request)
    return [state, before.request === payload.request ? [send(from, 'Reply', before)] : []];
  return [withRequest(state, { ...payload, client: from }, state.pending), []];
}

/** Whatever needs no waiting is served at once: reads, up to the first write. */
export function serve(state: ServerState, event: WithReading): Next {
  const next = state.queue.first;
  if (next === undefined || state.pending !== null) return [state, []];
  if (next.op === 'write') return prepare(withoutFirstRequest(state), next, event);
  const [answered, effects] = answer(withoutFirstRequest(state), next, state.store.get(next.key)?.value ?? null);
  const [rest, more] = serve(answered, event);
  return [rest, [...effects, ...more]];
}

const rule = rulesOver(({ rules }: ServerState) => rules, {
  earliest: ['time', 'its clock minus ε'],
  latest: ['time', 'its clock plus ε'],
  unused: ['time', 'the first timestamp not given or promised', ({ highest }) => highest + 1],
  timestamp: ['time', 'the timestamp of the write'],
});

export const newTimestamp = rule('timestamp', {
  says: 'Its timestamp is at least the latest possible time, and above all earlier timestamps.',
  source: 'Corbett et al. 2012, §4.1.2, start',
  facts: ['earliest', 'latest', 'unused'],
  gives: 'time',
  is: 'max(latest, unused)',
});

export const hasPassed = rule('has-passed', {
  says: 'The server commits and replies only when the timestamp is surely in the past.',
  source: 'Corbett et al. 2012, §4.1.2, commit wait',
  facts: ['earliest', 'latest', 'timestamp'],
  is: 'earliest > timestamp',
});

function prepare(state: ServerState, request: ClientRequest, { reading }: WithReading): Next {
  const interval = intervalAt(reading.wall, state.options.epsilon);
  const timestamp = capped(Math.max(newTimestamp(state, interval), 0), MAX_TIMESTAMP);
  const pending = { ...request, timestamp };
  const wait = hasPassed(state, { ...interval, timestamp }) ? 0 : waitFor(timestamp, interval.earliest);
  const highest = Math.max(state.highest, timestamp);
  return [{ ...state, highest, pending, wait }, [step('prepare', { ...stampOf(pending), ...interval })]];
}

function stampOf({ client, request, key, value, timestamp }: NonNullable<ServerState['pending']>) {
  return { client, request, key, value, timestamp } satisfies Omit<Stamped, 'earliest' | 'latest'>;
}

/** Until even the earliest that it can be is past the timestamp. */
function waitFor(timestamp: number, earliest: number): number {
  return Math.max(0, timestamp - earliest + 1);
}

/** A clock that was set back meanwhile makes it wait again. */
export function mayCommit(state: ServerState, { reading }: WithReading): boolean {
  const { pending, options } = state;
  return !pending || hasPassed(state, { ...intervalAt(reading.wall, options.epsilon), timestamp: pending.timestamp });
}

export function waitAgain(state: ServerState, { reading }: WithReading): Next {
  const { pending, options } = state;
  const left = waitFor(pending?.timestamp ?? 0, intervalAt(reading.wall, options.epsilon).earliest);
  // A changed rule may refuse although no time is left.
  return [{ ...state, wait: Math.min(left || MAX_SLEEP, MAX_SLEEP) }, []];
}

/** Only now may anybody know: the write is kept, answered, and the next one begins. */
export function commit(state: ServerState, event: WithReading): Next {
  const { pending, options } = state;
  if (pending === null) return [state, []];
  const { key, value, timestamp } = pending;
  const store = state.store.set(key, { value: value ?? '', timestamp });
  const committed = step('commit', { ...stampOf(pending), ...intervalAt(event.reading.wall, options.epsilon) });
  const [answered, replies] = answer({ ...state, store, pending: null }, pending, null);
  const [next, effects] = serve(answered, event);
  return [next, [committed, ...replies, ...effects]];
}

function answer(state: ServerState, { client, request }: ClientRequest, result: string | null): Next {
  const reply = { request, result };
  return [{ ...state, answered: state.answered.set(client, reply) }, [send(client, 'Reply', reply)]];
}
