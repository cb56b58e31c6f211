/**
 * The client runs the algorithm: it asks all N replicas and goes on when a quorum has answered. A read is a round of
 * `Read`, and with write-back a round of `Write`. A write is a round of `Read` for the version, then one of `Write`.
 */

import type { Effect, OperationInput, ProcessId, Reaction } from '../../toolkit.ts';
import { step as anyStep, chart, invoke, PersistentMap, present, Queue, respond, rulesOver } from '../../toolkit.ts';
import { type Entry, hasSameTag, isNewer, newestOf, tagOf } from './entry.ts';
import { type Answer, type Of, type QuorumEvent, type Request, send, step } from './messages.ts';
import { isStandIn, type QuorumInput, replicasOf, type Settings } from './options.ts';
import { hasEnoughAcks, hasEnoughAnswers, type Sizes } from './sizes.ts';

interface Setup extends Settings, Sizes {
  readonly id: ProcessId;
  /** Empty unless quorums are sloppy. */
  readonly standIns: readonly ProcessId[];
}

/** The operation under way, and the round that it is in. */
export interface Round {
  readonly operation: OperationInput;
  /** What this round writes; null in a round of `Read`. */
  readonly entry: Entry | null;
  readonly answers: readonly Answer[];
  /** Who has answered in this round, or is known to have the entry. */
  readonly heard: readonly ProcessId[];
  /** The replicas in whose place a stand-in has answered. */
  readonly replaced: readonly ProcessId[];
  readonly tries: number;
}

export interface Client {
  readonly setup: Setup;
  readonly queue: Queue<OperationInput>;
  /** Durable, like `versions`: after a crash, neither a request number nor a version is used again. */
  readonly request: number;
  /** By key, the last version that this client has given to a write. */
  readonly versions: PersistentMap<number>;
  readonly round: Round | null;
  /** With read repair: the result of the last read, for answers that come after it has returned. */
  readonly lastRead: { readonly request: number; readonly entry: Entry | null } | null;
}

type Ask = { readonly type: 'ask'; readonly operation: OperationInput };
type Next = Reaction<Client>;

const rule = rulesOver(({ setup }: Client) => setup.rules, {
  request: ['number', 'the number of the operation that the reply is for'],
  myRequest: ['number', 'the number of this client’s current operation', ({ request }) => request],
  isRepeated: ['condition', 'whether the sender was already counted in this round'],
  tag: ['ballot', 'the version and the writer in this answer'],
  version: ['number', 'the version in this answer, or 0'],
  bestTag: ['ballot', 'the tag of the best answer so far, going through the replicas by name'],
  bestVersion: ['number', 'the version of the best answer so far, or 0'],
  highestVersion: ['number', 'the highest version in the answers, or 0'],
  myVersion: ['number', 'the last version that this client gave to the key, or 0'],
  copies: ['number', 'the answers that have the result'],
  answers: ['number', 'the answers that were counted', (state) => roundOf(state).answers.length],
  W: ['number', 'the write quorum', ({ setup }) => setup.writeQuorum],
});

const retryOrGiveUp = (target: string) =>
  ({
    requestTimeout: [
      { guard: 'isLastTry', target: 'idle', actions: 'giveUp' },
      { target, reenter: true, actions: 'retry' },
    ],
  }) as const;

export const client = chart<Client, QuorumEvent | Ask>(create)({
  id: 'client',
  delays: { requestTimeout: ({ setup }) => setup.options.requestTimeout },
  guards: {
    hasWork: ({ queue }) => queue.length > 0,
    knowsVersion: ({ queue, setup }) => setup.options.singleWriter && queue.first?.op === 'write',
    isCurrent,
    hasVersion: (state) => hasReadQuorum(state) && roundOf(state).operation.op === 'write',
    mustWriteBack,
    hasReadQuorum,
    hasWriteQuorum,
    isLastTry: (state) => roundOf(state).tries >= state.setup.options.maxTries,
  },
  actions: { enqueue, begin, ask, count, write, writeBack, finishRead, finishWrite, repairLate, retry, giveUp },
  initial: 'idle',
  on: { ask: { actions: 'enqueue' }, Value: { actions: 'repairLate' } },
  states: {
    idle: {
      always: [
        { guard: 'knowsVersion', target: 'writing', actions: ['begin', 'write', 'ask'] },
        { guard: 'hasWork', target: 'reading', actions: ['begin', 'ask'] },
      ],
    },
    reading: {
      always: [
        { guard: 'hasVersion', target: 'writing', actions: ['write', 'ask'] },
        { guard: 'mustWriteBack', target: 'writing back', actions: ['writeBack', 'ask'] },
        { guard: 'hasReadQuorum', target: 'idle', actions: 'finishRead' },
      ],
      after: retryOrGiveUp('reading'),
      on: { Value: [{ guard: 'isCurrent', actions: 'count' }, { actions: 'repairLate' }] },
    },
    writing: {
      always: { guard: 'hasWriteQuorum', target: 'idle', actions: 'finishWrite' },
      after: retryOrGiveUp('writing'),
      on: { Ack: { guard: 'isCurrent', actions: 'count' } },
    },
    'writing back': {
      always: { guard: 'hasWriteQuorum', target: 'idle', actions: 'finishRead' },
      after: retryOrGiveUp('writing back'),
      on: { Ack: { guard: 'isCurrent', actions: 'count' } },
    },
  },
});

function create({ id, processes, options, rules }: QuorumInput): Client {
  const replicas = replicasOf(processes);
  const standIns = options.sloppy ? processes.filter(isStandIn) : [];
  const [readQuorum, writeQuorum] = [Math.min(options.R, replicas.length), Math.min(options.W, replicas.length)];
  const setup = { id, options, rules, replicas, standIns, readQuorum, writeQuorum };
  return { setup, queue: Queue.empty(), request: 0, versions: PersistentMap.empty(), round: null, lastRead: null };
}

export const keepsVersions = rule('keeps-versions', {
  says: 'A client’s last version of each key stays on disk.',
  source: 'Added to Attiya, Bar-Noy, Dolev 1995, where no process restarts',
  is: 'true',
});

export function clientStorage(state: Client): Partial<Client> {
  const { request, versions } = state;
  return keepsVersions(state) ? { request, versions } : { request };
}

function roundOf({ round }: Client): Round {
  return present(round, 'round');
}

function withRound({ setup, queue, request, versions, lastRead }: Client, round: Round | null): Client {
  return { setup, queue, request, versions, round, lastRead };
}

function enqueue(state: Client, { operation }: Ask): Next {
  return [{ ...state, queue: state.queue.push(operation) }, []];
}

function begin(state: Client): Next {
  const operation = present(state.queue.first, 'operation');
  const round = { operation, entry: null, answers: [], heard: [], replaced: [], tries: 1 };
  return [
    { ...state, queue: state.queue.rest(), request: state.request + 1, round },
    [invoke(operation), step('begin', { op: operation.op, key: operation.key })],
  ];
}

/** Sends the round's request to each replica that has not answered. */
function ask(state: Client): Next {
  const { request, setup } = state;
  const { operation, entry, heard } = roundOf(state);
  const sendTo = (to: ProcessId, head: Request) =>
    entry === null ? send(to, 'Read', { key: operation.key, ...head }) : send(to, 'Write', { entry, ...head });
  const silent = setup.replicas.filter((replica) => !heard.includes(replica));
  const substitutes = standInsFor(state, silent).map(([standIn, hint]) => sendTo(standIn, { request, hint }));
  return [state, [...silent.map((replica) => sendTo(replica, { request })), ...substitutes]];
}

/** Dynamo §4.6: after a timeout, a stand-in for each silent replica. Each try goes further along the stand-ins. */
function standInsFor(state: Client, silent: readonly ProcessId[]): readonly (readonly [ProcessId, ProcessId])[] {
  const { heard, replaced, tries } = roundOf(state);
  if (tries === 1) return [];
  const free = state.setup.standIns.filter((standIn) => !heard.includes(standIn));
  const missing = silent.filter((replica) => !replaced.includes(replica)).slice(0, free.length);
  const skipped = (tries - 2) * missing.length;
  return missing.map((replica, index) => [present(free[(skipped + index) % free.length], 'stand-in'), replica]);
}

export const replyCounts = rule('reply-counts', {
  says: 'A reply counts if it is for the current operation, once for each replica.',
  source: 'After Attiya, Bar-Noy, Dolev 1995',
  facts: ['request', 'myRequest', 'isRepeated'],
  is: 'request = myRequest and not isRepeated',
});

function isCurrent(state: Client, { from, payload: { request } }: Of<'Value' | 'Ack'>): boolean {
  return replyCounts(state, { request, isRepeated: roundOf(state).heard.includes(from) });
}

/** The lists are sorted, so that `verify` sees one state for all orders of arrival. */
function count(state: Client, event: Of<'Value' | 'Ack'>): Next {
  const { operation, entry, answers, heard, replaced, tries } = roundOf(state);
  const { from, payload } = event;
  const round = {
    operation,
    entry,
    answers: event.type === 'Ack' ? answers : [...answers, { from, entry: event.payload.entry }].sort(bySender),
    heard: [...heard, from].sort(),
    replaced: payload.hint === undefined ? replaced : [...replaced, payload.hint].sort(),
    tries,
  };
  return [withRound(state, round), []];
}

function bySender(one: Answer, other: Answer): number {
  return one.from < other.from ? -1 : 1;
}

function hasReadQuorum(state: Client): boolean {
  const answers = roundOf(state).heard.length;
  return answers > 0 && hasEnoughAnswers(state.setup, { answers });
}

function hasWriteQuorum(state: Client): boolean {
  const acks = roundOf(state).heard.length;
  return acks > 0 && hasEnoughAcks(state.setup, { acks });
}

export const prefersAnswer = rule('prefers-answer', {
  says: 'An answer replaces the best so far if its tag is higher.',
  source: 'Attiya, Bar-Noy, Dolev 1995; Lynch, Shvartsman 1997',
  facts: ['tag', 'bestTag', 'version', 'bestVersion'],
  is: 'tag > bestTag',
});

function resultOf(state: Client): Entry | null {
  const entries = roundOf(state).answers.map(({ entry }) => entry);
  return entries.reduce((best, entry) => {
    const facts = {
      tag: tagOf(entry),
      bestTag: tagOf(best),
      version: entry?.version ?? 0,
      bestVersion: best?.version ?? 0,
    };
    return prefersAnswer(state, facts) ? entry : best;
  });
}

function holdersOf({ answers }: Round, result: Entry): readonly ProcessId[] {
  return answers.filter(({ entry }) => hasSameTag(entry, result)).map(({ from }) => from);
}

export const nextVersion = rule('next-version', {
  says: 'A write takes a version above all that the client knows.',
  source: 'Gifford 1979; Lynch, Shvartsman 1997',
  facts: ['highestVersion', 'myVersion'],
  gives: 'number',
  is: 'max(highestVersion, myVersion) + 1',
});

/** The read quorum overlaps that of every finished write, so one more than its highest version is newer than all. */
function write(state: Client): Next {
  const round = roundOf(state);
  const { key, value = '' } = round.operation;
  const highestVersion = newestOf(round.answers.map(({ entry }) => entry))?.version ?? 0;
  const version = nextVersion(state, { highestVersion, myVersion: state.versions.get(key) ?? 0 });
  const entry = { key, value, version, writer: state.setup.id };
  const next = { operation: round.operation, entry, answers: [], heard: [], replaced: [], tries: 1 };
  return [{ ...state, versions: state.versions.set(key, version), round: next }, [step('version', { entry })]];
}

export const writesBack = rule('writes-back', {
  says: 'With writeBack: if fewer than W answers have the result, the read first writes it to the other replicas.',
  source: 'After Attiya, Bar-Noy, Dolev 1995, where every read does',
  facts: ['copies', 'answers', 'W'],
  is: 'copies < W',
});

/** ABD: once W replicas have the value, no later read can miss it. The answers may show that they already do. */
function mustWriteBack(state: Client): boolean {
  if (!state.setup.options.writeBack || !hasReadQuorum(state)) return false;
  const result = resultOf(state);
  return result !== null && writesBack(state, { copies: holdersOf(roundOf(state), result).length });
}

function writeBack(state: Client): Next {
  const round = roundOf(state);
  const entry = present(resultOf(state), 'entry');
  const next = { ...round, entry, heard: holdersOf(round, entry), replaced: [], tries: 1 };
  return [withRound(state, next), [step('write-back', { entry })]];
}

function finishRead(state: Client): Next {
  const round = roundOf(state);
  const { answers, operation } = round;
  const entry = round.entry ?? resultOf(state);
  const done = [step('read', { key: operation.key, entry, answers }), respond(entry?.value ?? null)];
  // A write-back has already gone to every replica that was behind.
  if (!state.setup.options.readRepair || round.entry !== null) return [withRound(state, null), done];
  return [
    { ...state, round: null, lastRead: { request: state.request, entry } },
    [...done, ...answers.flatMap((answer) => repair(answer, entry))],
  ];
}

function finishWrite(state: Client): Next {
  const { entry, heard } = roundOf(state);
  return [withRound(state, null), [step('write', { entry: present(entry, 'entry'), quorum: heard }), respond(null)]];
}

/** Dynamo §5: nobody waits for a read repair, and it is not sent again. */
function repair({ from, entry }: Answer, result: Entry | null): readonly Effect[] {
  return result !== null && isNewer(result, entry) && !isStandIn(from) ? [send(from, 'Repair', { entry: result })] : [];
}

function repairLate(state: Client, { from, payload: { request, entry } }: Of<'Value'>): Next {
  return [state, state.lastRead?.request === request ? repair({ from, entry }, state.lastRead.entry) : []];
}

function retry(state: Client): Next {
  const round = roundOf(state);
  return ask(withRound(state, { ...round, tries: round.tries + 1 }));
}

/** The outcome stays unknown: the replicas that stored the write keep it. */
function giveUp(state: Client): Next {
  return [withRound(state, null), [anyStep('give-up', { request: state.request })]];
}
