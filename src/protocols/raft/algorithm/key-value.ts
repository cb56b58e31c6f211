/** The state machine that every replica runs, and its snapshots (Raft §7). */
import { type Effect, MS, PersistentMap, type ProcessId, startTimer, weigh } from '../../toolkit.ts';
import { configuredAt, type Log, termAt } from './log.ts';
import {
  type Command,
  type InstallSnapshot,
  type Result,
  type Session,
  type Snapshot,
  send,
  step,
} from './messages.ts';

export interface KeyValue {
  readonly values: PersistentMap<string>;
  /** By client: its latest request that was applied, and the answer, for retries (§8). */
  readonly sessions: PersistentMap<Session>;
}

/** The answer given before, where this request or a later one was applied already. */
export function answered(state: KeyValue, command: Command): { readonly result: Result } | undefined {
  const session = state.sessions.get(command.client);
  return session !== undefined && session.request >= command.request ? session : undefined;
}

/** Applies one committed command; a request that was applied before changes nothing. `isGranted`: for a membership change. */
export function applyCommand(state: KeyValue, command: Command, isGranted: boolean): readonly [KeyValue, Result] {
  const before = answered(state, command);
  if (before !== undefined) return [state, before.result];
  const [values, result] = evaluate(state.values, command, isGranted);
  return [{ values, sessions: state.sessions.set(command.client, { request: command.request, result }) }, result];
}

function evaluate(
  values: PersistentMap<string>,
  { op, key, value, expected }: Command,
  isGranted: boolean,
): readonly [PersistentMap<string>, Result] {
  const current = values.get(key) ?? null;
  switch (op) {
    case 'read':
      return [values, current];
    case 'write':
      return [values.set(key, value ?? ''), null];
    case 'append':
      return [values.set(key, (current ?? '') + (value ?? '')), null];
    case 'cas':
      return current === expected ? [values.set(key, value ?? ''), true] : [values, false];
    default:
      return [values, isGranted];
  }
}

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
