/** A chunkserver stores one replica. While it holds the lease it is the primary, and picks each record's offset. */
import type { ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { andThen, cancelTimer, chart, PersistentVector, rulesOver, startTimer } from '../../toolkit.ts';
import { type Chunk, type FileRecord, isSame, NO_REPLICA, slotsOf } from './chunk.ts';
import { type GfsEvent, type Lease, type Mutation, type Of, type Refusal, send, step } from './messages.ts';
import { type GfsInput, masterOf, PAPER, type Settings } from './options.ts';

/** An append that the secondaries in `missing` have not confirmed yet. */
interface Pending {
  readonly mutation: Mutation;
  readonly attempt: number;
  readonly replicas: readonly ProcessId[];
  readonly missing: readonly ProcessId[];
}

export interface Chunkserver extends Settings {
  readonly master: ProcessId;
  /** These two are on disk. */
  readonly chunk: Chunk;
  readonly version: number;
  /** The latest data that each client has pushed. */
  readonly buffer: Readonly<Record<ProcessId, FileRecord>>;
  readonly lease: Lease | null;
  readonly wantsExtension: boolean;
  readonly pending: readonly Pending[];
}

type Next = Reaction<Chunkserver>;
type WriteTimeout = { readonly type: 'writeTimeout'; readonly offset: number };
type Timer = (WriteTimeout | { readonly type: 'heartbeat' }) & WithReading;

function create({ id, processes, options, rules, incarnation }: GfsInput): Chunkserver {
  return {
    id,
    options,
    rules,
    master: masterOf(processes),
    chunk: PersistentVector.empty(),
    // After a restart the stored version replaces this, unless the disk is lost.
    version: incarnation === 0 ? 0 : NO_REPLICA,
    buffer: {},
    lease: null,
    wantsExtension: false,
    pending: [],
  };
}

const rule = rulesOver(({ rules }: Chunkserver) => rules, {
  confirmed: ['number', 'the secondaries that have written it'],
  secondaries: ['number', 'the number of secondaries'],
  version: ['number', 'the replica’s version of the chunk', ({ version }) => version],
  cached: ['number', 'the version that the client knows'],
});

/** While the chunk is being changed, the primary asks for an extension with its heartbeat (§3.1). */
function report(state: Chunkserver, { reading }: WithReading): Next {
  const { master, version, wantsExtension } = state;
  return [state, [send(master, 'Heartbeat', { version, wantsExtension, sentAt: reading.monotonic })]];
}

function storeVersion(state: Chunkserver, { from, payload: { version, current }, reading }: Of<'NewVersion'>): Next {
  if (state.version < current || state.version > version) return [state, []];
  return [{ ...state, version }, [send(from, 'VersionStored', { version, sentAt: reading.monotonic })]];
}

function takeLease(state: Chunkserver, { payload: lease, reading }: Of<'Lease'>): Next {
  const detail = { version: lease.version, left: lease.until - reading.monotonic, isNew: state.lease === null };
  return [{ ...state, lease, wantsExtension: false }, [step('lease', detail)]];
}

/** The clock decides, because the timer can be late after a pause. */
function hasLease({ lease }: Chunkserver, { reading }: WithReading): boolean {
  return lease !== null && reading.monotonic < lease.until;
}

/** Step 3. */
function bufferData(state: Chunkserver, { payload: { record, chain } }: Of<'Push'>): Next {
  const { client, request } = record;
  const next = chain[chain.indexOf(state.id) + 1];
  if (request < (state.buffer[client]?.request ?? 0)) return [state, []];
  return [
    { ...state, buffer: { ...state.buffer, [client]: record } },
    [
      step('buffer', { record, chain: chain.length, isLast: next === undefined }),
      ...(next === undefined ? [] : [send(next, 'Push', { record, chain })]),
      send(client, 'Pushed', { request }),
    ],
  ];
}

function refusalOf(state: Chunkserver, { record, version }: Omit<Mutation, 'offset'>): Refusal | undefined {
  if (version !== state.version) return 'wrong version';
  return isSame(state.buffer[record.client], record) ? undefined : 'no data';
}

function refuse(
  state: Chunkserver,
  sender: ProcessId,
  failure: { request: number; attempt: number; reason: Refusal },
): Next {
  return [state, [step('refuse', { sender, reason: failure.reason }), send(sender, 'Failed', failure)]];
}

/** Every replica writes at the primary's offset, even if that leaves a hole (§3.3). */
function write(state: Chunkserver, mutation: Mutation): Next {
  const { record, offset } = mutation;
  const before = state.chunk.get(offset) ?? null;
  if (isSame(before, record)) return [state, []];
  const chunk = state.chunk.set(offset, record);
  const holes = Math.max(0, offset - state.chunk.length);
  const copies = slotsOf(chunk).filter((slot) => isSame(slot, record)).length;
  return [{ ...state, chunk }, [step('write', { ...mutation, replaced: before, holes, copies })]];
}

/** Steps 4 and 5. The primary does not look for an earlier copy of the record. */
function append(state: Chunkserver, event: Of<'Append'>): Next {
  const { record, attempt, version } = event.payload;
  const reason = hasLease(state, event) ? refusalOf(state, event.payload) : 'no lease';
  if (reason !== undefined) return refuse(state, event.from, { request: record.request, attempt, reason });
  const offset = state.chunk.length;
  const mutation = { record, offset, version };
  const replicas = state.lease?.replicas ?? [];
  const secondaries = replicas.filter((id) => id !== state.id);
  const concurrent = state.pending.findLast((one) => one.mutation.record.client !== record.client)?.mutation ?? null;
  const [next, written] = write({ ...state, wantsExtension: true }, mutation);
  const effects = [
    ...written,
    step('order', { ...mutation, concurrent }),
    ...secondaries.map((to) => send(to, 'Write', mutation)),
    startTimer('writeTimeout', state.options.writeTimeout, { offset }, String(offset)),
  ];
  return andThen([next, effects], (one) =>
    awaitSecondaries(one, { mutation, attempt, replicas, missing: secondaries }),
  );
}

/** Step 6. */
function follow(state: Chunkserver, { from, payload }: Of<'Write'>): Next {
  const reason = refusalOf(state, payload);
  const [next, effects]: Next = reason ? [state, [step('refuse', { sender: from, reason })]] : write(state, payload);
  return [next, [...effects, send(from, 'Written', { offset: payload.offset, version: payload.version, ok: !reason })]];
}

function countWritten(state: Chunkserver, { from, payload: { offset, version, ok } }: Of<'Written'>): Next {
  const open = state.pending.find(({ mutation }) => mutation.offset === offset && mutation.version === version);
  if (!open?.missing.includes(from)) return [state, []];
  return ok
    ? awaitSecondaries(state, { ...open, missing: open.missing.filter((id) => id !== from) })
    : fail(state, { ...open, missing: [from] }, true);
}

export const allWritten = rule('all-written', {
  says: 'It reports success once every secondary has written the record.',
  source: `${PAPER}, §3.1, §3.3`,
  facts: ['confirmed', 'secondaries'],
  is: 'confirmed = secondaries',
});

/** Step 7. */
function awaitSecondaries(state: Chunkserver, open: Pending): Next {
  const { record, offset } = open.mutation;
  const others = state.pending.filter(({ mutation }) => mutation.offset !== offset);
  const secondaries = open.replicas.length - 1;
  const confirmed = secondaries - open.missing.length;
  if (!allWritten(state, { confirmed, secondaries })) return [{ ...state, pending: [...others, open] }, []];
  return [
    { ...state, pending: others },
    [
      cancelTimer('writeTimeout', String(offset)),
      step('acknowledge', { ...open.mutation, replicas: open.replicas }),
      send(record.client, 'Appended', { request: record.request, offset }),
    ],
  ];
}

/** Step 7: after an error, the replicas keep what they have written. */
function fail(state: Chunkserver, { mutation, attempt, missing }: Pending, isRefused: boolean): Next {
  const { record, offset } = mutation;
  return [
    { ...state, pending: state.pending.filter((one) => one.mutation.offset !== offset) },
    [
      cancelTimer('writeTimeout', String(offset)),
      step('fail', { ...mutation, missing, isRefused }),
      send(record.client, 'Failed', { request: record.request, attempt, reason: 'error' }),
    ],
  ];
}

function timeOut(state: Chunkserver, { offset }: WriteTimeout): Next {
  const open = state.pending.find(({ mutation }) => mutation.offset === offset);
  return open === undefined ? [state, []] : fail(state, open, false);
}

export const mayRead = rule('may-read', {
  says: 'It answers, unless the client knows of a newer version.',
  source: `${PAPER}, §4.5`,
  facts: ['version', 'cached'],
  is: 'version >= cached',
});

function read(state: Chunkserver, { from, payload: { request, attempt, version } }: Of<'Read'>): Next {
  if (!mayRead(state, { cached: version })) return refuse(state, from, { request, attempt, reason: 'wrong version' });
  const slots = slotsOf(state.chunk);
  return [state, [send(from, 'Records', { request, first: state.chunk.length - slots.length, slots })]];
}

export const chunkserver = chart<Chunkserver, GfsEvent | Timer>(create)({
  id: 'chunkserver',
  delays: { lease: (state, { reading }) => Math.max(1, (state.lease?.until ?? 0) - reading.monotonic) },
  guards: {
    isLongerLease: (state, { payload, reading }: Of<'Lease'>) =>
      payload.version === state.version && payload.until > Math.max(reading.monotonic, state.lease?.until ?? 0),
    isReplaced: (state) => state.lease?.version !== state.version,
  },
  actions: {
    report,
    storeVersion,
    takeLease,
    bufferData,
    append,
    follow,
    countWritten,
    timeOut,
    read,
    scheduleReport: (state) => [state, [startTimer('heartbeat', state.options.heartbeat)]],
    dropLease: (state) => [{ ...state, lease: null, wantsExtension: false }, []],
  },
  initial: 'secondary',
  entry: 'scheduleReport',
  on: {
    heartbeat: { actions: ['report', 'scheduleReport'] },
    NewVersion: { actions: 'storeVersion' },
    Push: { actions: 'bufferData' },
    Append: { actions: 'append' },
    Write: { actions: 'follow' },
    Written: { actions: 'countWritten' },
    writeTimeout: { actions: 'timeOut' },
    Read: { actions: 'read' },
  },
  states: {
    secondary: { on: { Lease: { guard: 'isLongerLease', target: 'primary', actions: 'takeLease' } } },
    primary: {
      always: { guard: 'isReplaced', target: 'secondary', actions: 'dropLease' },
      after: { lease: { target: 'secondary', actions: 'dropLease' } },
      on: { Lease: { guard: 'isLongerLease', target: 'primary', reenter: true, actions: 'takeLease' } },
    },
  },
});
