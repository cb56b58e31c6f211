/** A start in the middle of one transaction: `initial S1 prepared=true`, `initial S2 decision=commit`. */
import type { FieldReader, Json, ProcessId, Result, Scenario, StateAccessors } from '../../toolkit.ts';
import { fail, ok, own, PersistentMap, readFields } from '../../toolkit.ts';
import type { Coordinator } from './coordinator.ts';
import { type Database, databaseFields } from './database.ts';
import type { Resolution, Write } from './messages.ts';
import { isCoordinator } from './options.ts';

type Start = Pick<Scenario, 'processes' | 'initial'>;
type Values = Readonly<Record<string, Json>>;

/** The transaction that the `initial` lines are about. */
export const EARLIER_WRITE: Write = { txn: 1, key: 'x', value: '1' };

/** What a process has done in it. A database that has aborted may have voted either way, or not at all. */
interface Progress {
  readonly yes?: boolean;
  readonly outcome?: Resolution;
}

const COMMIT: Progress = { yes: true, outcome: 'commit' };
const ABORT: Progress = { outcome: 'abort' };
const PREPARED: Progress = { yes: true };
const DECISIONS = { commit: COMMIT, abort: ABORT, none: {} };

/** What each word means, by field. `state` has the names of the textbooks. */
const WORDS: Readonly<Record<string, Readonly<Record<string, Progress>>>> = {
  prepared: { true: PREPARED, false: {} },
  vote: { yes: PREPARED, no: { ...ABORT, yes: false }, none: {} },
  decision: DECISIONS,
  state: { init: {}, ready: PREPARED, prepared: PREPARED, commit: COMMIT, abort: ABORT },
};
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ['committed', 'commit'],
  ['aborted', 'abort'],
  ['null', 'none'],
]);

function meaningOf(field: string, value: Json): Progress | undefined {
  const word = String(value).toLowerCase();
  return own(own(WORDS, field) ?? {}, SPELLINGS.get(word) ?? word);
}

function readProgress(fields: readonly string[], values: Values): Result<Progress, string> {
  const reader =
    (field: string): FieldReader =>
    (value) =>
      meaningOf(field, value) ? ok(value) : fail(`must be one of ${Object.keys(own(WORDS, field) ?? {}).join(', ')}`);
  const read = readFields(Object.fromEntries(fields.map((field) => [field, reader(field)])), values);
  if (!read.ok) return read;
  const parts = Object.entries(values).flatMap(([field, value]) => meaningOf(field, value) ?? []);
  const differ = (name: keyof Progress) => new Set(parts.flatMap((part) => part[name] ?? [])).size > 1;
  return differ('yes') || differ('outcome')
    ? fail(
        `${Object.entries(values)
          .map((pair) => pair.join('='))
          .join(' and ')} contradict each other`,
      )
    : ok(Object.assign({}, ...parts));
}

export const initialDatabase: StateAccessors<Database> = {
  initial(values): Result<Database, string> {
    const read = readProgress(Object.keys(WORDS), values);
    if (!read.ok) return read;
    const { yes, outcome } = read.value;
    const none = PersistentMap.empty<Resolution>();
    return ok({
      values: outcome === 'commit' ? { [EARLIER_WRITE.key]: EARLIER_WRITE.value } : {},
      prepared: yes && !outcome ? EARLIER_WRITE : null,
      decided: outcome ? none.set(String(EARLIER_WRITE.txn), outcome) : none,
    });
  },
  initialHelp: {
    prepared: 'true if it has voted yes on transaction 1, which writes x=1',
    vote: 'yes or no; with no, it has aborted',
    decision: 'commit or abort',
    state: 'the same in one word: init, ready (or prepared), commit or abort',
  },
  initialOf(state: Database) {
    const { prepared, decision } = databaseFields(state);
    return { prepared, decision };
  },
  fields: databaseFields,
};

export const initialCoordinator: StateAccessors<Coordinator> = {
  // `impliedStorage` makes the records.
  initial: (values) => {
    const read = readProgress(['decision'], values);
    return read.ok ? ok(undefined) : read;
  },
  initialHelp: {
    decision:
      'commit or abort. By default it is commit if a database has committed. Otherwise it has no record, as after a restart',
  },
  initialOf: ({ current, decision }) => ({ decision: current === null ? decision : null }),
};

/** Empty if the scenario starts before the first transaction. */
export function progressAtStart({
  processes,
  initial,
}: Start): readonly (Progress & { readonly process: ProcessId })[] {
  const given = processes.flatMap((process) => {
    const read = initial[process] && readProgress(Object.keys(WORDS), initial[process]);
    return read?.ok && (read.value.yes || read.value.outcome) ? { process, ...read.value } : [];
  });
  const isImplied =
    given.some(({ outcome }) => outcome === 'commit') && !given.some(({ process }) => isCoordinator(process));
  return [...(isImplied ? processes.filter(isCoordinator) : []).map((process) => ({ process, ...COMMIT })), ...given];
}

export function impliedStorage(process: ProcessId, start: Start): Partial<Coordinator> | undefined {
  const all = isCoordinator(process) ? progressAtStart(start) : [];
  if (all.length === 0) return undefined;
  const { txn } = EARLIER_WRITE;
  const decision = all.find((one) => one.process === process)?.outcome ?? null;
  const by = start.processes.filter((id) => id !== process);
  return { txn, decision, unconfirmed: decision === 'commit' ? [{ txn, by }] : [] };
}

/** A process that has committed although another has aborted. */
export function splitAtStart(start: Start): string | undefined {
  const [committer, aborter] = (['commit', 'abort'] as const).map((end) =>
    progressAtStart(start).findLast(({ outcome }) => outcome === end),
  );
  return committer && aborter && `${committer.process} has committed, but ${aborter.process} has aborted`;
}

/** A process that has committed without a yes from every database. */
export function earlyCommitAtStart(start: Start): string | undefined {
  const all = progressAtStart(start);
  const committer = all.findLast(({ outcome }) => outcome === 'commit');
  const mayHaveAgreed = (id: ProcessId) => all.some(({ process, yes }) => process === id && yes !== false);
  const silent = start.processes.find((id) => !isCoordinator(id) && !mayHaveAgreed(id));
  return committer && silent && `${committer.process} has committed, but ${silent} has not voted yes`;
}

export function whyImpossibleStart(start: Start): string | undefined {
  return (
    (splitAtStart(start) ?? earlyCommitAtStart(start)) && 'No run of two-phase commit leads to this initial state.'
  );
}
