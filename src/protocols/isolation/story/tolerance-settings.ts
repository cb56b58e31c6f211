/** What an isolation level checks or locks, and what it lets pass. */
import { listOf } from '../../../core/base/words.ts';
import type { FinishedRun, ProcessId, SettingChange, Trace } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { type Reason, stepsIn } from '../algorithm/messages.ts';

const CONFLICTS: readonly (Reason | undefined)[] = [
  'write-conflict',
  'stale-read',
  'serialization-failure',
  'deadlock',
];
const SNAPSHOTS: readonly unknown[] = ['snapshot', 'repeatable-read'];

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (change.name !== 'level' || scenario.flaws.length > 0 || scenario.processes.length > 1) return undefined;
  if (hasWipe(scenario.faults) || trace.steps('begin').length === 0) return undefined;
  if (!overlaps(trace) && !overlaps(before.trace))
    return 'No two transactions overlap, so the level has nothing to keep apart.';
  if (SNAPSHOTS.includes(change.now) && SNAPSHOTS.includes(change.before))
    return 'Here, as in PostgreSQL, repeatable read is only another name for snapshot isolation.';
  if (SNAPSHOTS.includes(change.now)) return ofSnapshots(trace, before.trace);
  if (change.now === 'two-phase-locking') {
    const [wait] = stepsIn('wait', trace);
    return (
      wait &&
      `Reads and writes both take locks and keep them to the end, so ${wait.detail.client} must wait for ${listOf(wait.detail.holders)}.`
    );
  }
  if (change.now !== 'read-committed' && change.now !== 'read-uncommitted') return undefined;
  if (readsDirty(trace)) return undefined;
  if (change.before === 'read-committed' || (change.before === 'read-uncommitted' && !readsDirty(before.trace)))
    return 'The two levels differ only in reading uncommitted writes, and no read in this run meets one.';
  const reader = readerOfNewCommit(trace);
  if (reader !== undefined)
    return `This level has no snapshot and no read locks, so ${reader} sees a commit in the middle of its transaction.`;
  const victim = victimIn(before.trace);
  if (SNAPSHOTS.includes(change.before) && victim === undefined && writeApart(trace))
    return 'Neither level locks or checks what a transaction has read, and these transactions write different keys.';
  return victim !== undefined && victimIn(trace) === undefined
    ? `This level neither locks what a transaction reads nor checks it for changes, so no conflict aborts ${victim}.`
    : undefined;
}

function ofSnapshots(trace: Trace, before: Trace): string | undefined {
  if (victimIn(trace) !== undefined) return undefined;
  const reader = readerOfNewCommit(before);
  if (reader !== undefined && before.steps('wait').length === 0)
    return `All reads of ${reader} come from one snapshot, so it sees no write that commits after its first statement.`;
  return writeApart(trace)
    ? 'Snapshot isolation stops only two writers of the same key, and these transactions write different keys.'
    : undefined;
}

/** Several transactions write, each its own keys, and none waits. */
function writeApart(trace: Trace): boolean {
  const writes = stepsIn('write', trace).map(({ detail }) => detail);
  const distinct = (values: readonly unknown[]) => new Set(values).size;
  const areApart = distinct(writes.map(({ key }) => key)) === distinct(writes.map(({ key, txn }) => `${txn} ${key}`));
  return areApart && distinct(writes.map(({ txn }) => txn)) > 1 && trace.steps('wait').length === 0;
}

function overlaps(trace: Trace): boolean {
  const ends = trace.steps('decide');
  return trace.steps('begin').some((id, index) => index > 0 && id < (ends[index - 1] ?? Infinity));
}

function readsDirty(trace: Trace): boolean {
  return stepsIn('read', trace).some(({ detail }) => detail.dirty);
}

/** The first client that a conflict aborts. */
function victimIn(trace: Trace): ProcessId | undefined {
  return stepsIn('decide', trace).find(({ detail }) => CONFLICTS.includes(detail.reason))?.detail.client;
}

/** The first client that reads a write which has committed since the first read of its transaction. */
function readerOfNewCommit(trace: Trace): ProcessId | undefined {
  const reads = stepsIn('read', trace);
  const firstReads = new Map(reads.toReversed().map(({ id, detail }) => [detail.txn, id]));
  const ends = new Map(stepsIn('decide', trace).map(({ id, detail }) => [detail.txn, id]));
  return reads.find(({ id, detail: { txn, writer } }) => {
    const commit = ends.get(writer) ?? Infinity;
    return (firstReads.get(txn) ?? id) < commit && commit < id;
  })?.detail.client;
}
