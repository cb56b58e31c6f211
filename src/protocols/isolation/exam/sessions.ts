/** What all exam models of isolation share. Client C1 runs only T1, and each statement reaches the database at once. */

import type { HeldRun, Operation, ProcessId, Scenario, StateTable, TraceEvent } from '../../toolkit.ts';
import { listOf, numberOf, own } from '../../toolkit.ts';
import { deadlocked } from '../algorithm/locks.ts';
import { messageOf, REASONS, type Reason, stepOf } from '../algorithm/messages.ts';
import { type Level, options } from '../algorithm/options.ts';
import { dataOf, nameOfTransaction, type Store, sessionOf } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';

export type Command =
  | { readonly op: 'read'; readonly key: string }
  | { readonly op: 'write'; readonly key: string; readonly value: number }
  | { readonly op: 'select' | 'commit' };

const DATABASE = 'S1';

const DESCRIPTIONS: Readonly<Partial<Record<Level, string>>> = {
  snapshot: 'snapshot isolation (first committer wins)',
  'two-phase-locking': 'two-phase locking, with shared and exclusive locks that are held to the end',
  optimistic:
    'optimistic concurrency control: a commit checks only that the committed versions it read are still current',
  serializable: 'serializable snapshot isolation',
};

const CAUSES: Readonly<Partial<Record<Reason, string>>> = {
  'write-conflict': 'another transaction has committed a write of this key since its snapshot',
  'stale-read': 'a commit has replaced a version that it read',
  'serialization-failure': 'its read-write conflicts could form a cycle',
  deadlock: 'it is the youngest in a deadlock',
};

export function startWith(level: Level, data: string, clients = 3, seed = 1): string {
  return `isolation clients=${clients} seed=${seed}\nset level=${level} numbering=by-client\ninitial ${DATABASE} ${data}`;
}

export function initialOf({ initial }: Scenario): Readonly<Record<string, number>> {
  return Object.fromEntries(Object.entries(initial[DATABASE] ?? {}).map(([key, value]) => [key, Number(value)]));
}

export function describeDatabase(start: Scenario): string {
  const level = own(DESCRIPTIONS, String(start.options.level ?? options.level.fallback));
  return `A database starts with ${valuesText(initialOf(start))}. It uses ${level}.`;
}

export function valuesText(values: Readonly<Record<string, number>>): string {
  return Object.entries(values)
    .map(([key, value]) => `${key} = ${value}`)
    .join(', ');
}

export function storeIn(run: HeldRun): Store {
  return run.stateOf(database, DATABASE);
}

export function transactionOf(client: ProcessId): string {
  return nameOfTransaction({ id: numberOf(client) });
}

export function statusOf(store: Store, client: ProcessId): 'not begun' | 'waiting' | 'open' | 'committed' | 'aborted' {
  const { begun, reply } = sessionOf(store, client);
  return begun === 0 ? 'not begun' : (reply?.status ?? 'waiting');
}

export function canGoOn(run: HeldRun, client: ProcessId): boolean {
  return ['not begun', 'open'].includes(statusOf(storeIn(run), client));
}

export function operationsOf(run: HeldRun, client: ProcessId): readonly Operation[] {
  return run.trace.operations.filter((one) => one.client === client);
}

export function lastRead(run: HeldRun, client: ProcessId): number {
  return Number(operationsOf(run, client).findLast(({ op }) => op === 'read')?.result);
}

/** A deadlock that the statement closes is looked for at once. */
export function submit(run: HeldRun, client: ProcessId, command: Command): void {
  if (command.op === 'write') run.ask({ client, ...command, value: String(command.value) });
  else if (command.op === 'read') run.ask({ client, ...command });
  else run.askOwn(client, command.op, {});
  run.deliver({ type: 'Statement' });
  const store = storeIn(run);
  if (store.isCheckDue && deadlocked(store).length > 0) run.trigger(DATABASE, 'deadlockCheck');
  run.deliverAll({ type: 'Result' });
}

export function dataTable(store: Store): StateTable {
  return {
    columns: [{ title: 'committed value', takes: 'number' }],
    rows: dataOf(store).map(({ key, value }) => ({ name: key, cells: [Number(value)] })),
  };
}

export function tellStatement(event: TraceEvent): string | undefined {
  const sent = event.kind === 'send' ? messageOf(event) : undefined;
  if (sent?.type === 'Result' && sent.payload.status === 'aborted')
    return `T${sent.payload.txn} is aborted, and has no effect`;
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { name, detail } = step;
  const who = `T${detail.txn}`;
  if (name === 'read')
    return `${who} reads ${detail.key} = ${detail.value}, ${detail.writer === 0 ? 'the initial value' : `written by T${detail.writer}`}`;
  if (name === 'write') return `${who} writes ${detail.key} = ${detail.value}`;
  if (name === 'wait')
    return `${who} waits for the lock on ${detail.key}, held by ${listOf(detail.holders.map(transactionOf))}`;
  if (name !== 'decide') return undefined;
  return detail.reason ? `${who} cannot commit: ${CAUSES[detail.reason] ?? REASONS[detail.reason]}` : `${who} commits`;
}
