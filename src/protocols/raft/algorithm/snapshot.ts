/** Taking and sending snapshots (Raft §7). `extensions/compaction.ts` has what a server does with them. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { startTimer, weigh } from '../../../core/sim/define/effects.ts';
import { MS } from '../../../core/sim/define/options.ts';
import type { Effect, ProcessId } from '../../../core/sim/define.ts';
import type { KeyValue } from './key-value.ts';
import { configuredAt, type Log, termAt } from './log.ts';
import { type InstallSnapshot, type Snapshot, send, step } from './messages.ts';

/** A snapshot is written in the background. Only then may the log be discarded. */
const WRITING = 5 * MS;

/** The snapshot of `state`, which has everything up to `index` applied. */
export function takeSnapshot(log: Log, state: KeyValue, index: number): readonly Effect[] {
  const snapshot: Snapshot = {
    lastIncludedIndex: index,
    lastIncludedTerm: termAt(log, index),
    configuration: configuredAt(log, index)?.configuration ?? null,
    values: state.values.entries(),
    // Without the sessions a retry would be applied twice.
    sessions: state.sessions.entries(),
  };
  return [
    step('snapshot', { index, term: snapshot.lastIncludedTerm }),
    weigh(sizeOf(snapshot)),
    startTimer('snapshotWritten', WRITING, { snapshot }, String(index)),
  ];
}

export function sendSnapshot(to: ProcessId, payload: InstallSnapshot): readonly Effect[] {
  return [weigh(sizeOf(payload.snapshot)), send(to, 'InstallSnapshot', payload)];
}

export function stateFrom({ values, sessions }: Snapshot): KeyValue {
  return { values: mapOf(values), sessions: mapOf(sessions) };
}

function mapOf<Value>(entries: readonly (readonly [string, Value])[]): PersistentMap<Value> {
  return entries.reduce((map, [key, value]) => map.set(key, value), PersistentMap.empty<Value>());
}

function sizeOf({ values }: Snapshot): number {
  return values.reduce((size, [key, value]) => size + key.length + value.length, 0);
}
