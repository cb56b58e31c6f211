/** Transaction by transaction who voted what and who decided what, read from the trace. */

import type { Writable } from '../../base/writable.ts';
import type { EventId, ProcessId, Scan, Trace, TrueTime } from '../../sim/define.ts';
import { type Outcome, stepAt } from './messages.ts';

export interface Transaction {
  readonly txn: number;
  /** `x=1` */
  readonly write: string;
  readonly votes: ReadonlyMap<ProcessId, { readonly yes: boolean; readonly at: TrueTime }>;
  readonly decisions: ReadonlyMap<ProcessId, Outcome>;
  /** Whose vote or decision came last. */
  readonly latest: ProcessId | undefined;
}

/** All that have begun, in order. */
export function scanTransactions(): Scan<readonly Transaction[]> {
  const all = new Map<number, Writable<Transaction>>();
  const read = (trace: Trace, event: EventId) => {
    const step = stepAt(trace, event);
    if (step === undefined) return;
    const { name, detail, process, at } = step;
    const { txn } = detail;
    if (name === 'begin') {
      const write = `${detail.key}=${detail.value}`;
      all.set(txn, { txn, write, votes: new Map(), decisions: new Map(), latest: undefined });
    }
    const transaction = all.get(txn);
    if (transaction === undefined) return;
    if (name === 'vote') transaction.votes = new Map(transaction.votes).set(process, { yes: detail.yes, at });
    if (name === 'decide') transaction.decisions = new Map(transaction.decisions).set(process, detail.outcome);
    if (name === 'vote' || name === 'decide') transaction.latest = process;
  };
  return { read, result: () => [...all.values()] };
}

/** The clients that have a request without an answer. */
export function scanWaiting(): Scan<readonly ProcessId[]> {
  const open = new Map<ProcessId, number>();
  const read = (trace: Trace, event: EventId) => {
    const kind = trace.kind(event);
    if (kind !== 'invoke' && kind !== 'respond') return;
    const client = trace.lanes[trace.lane(event)] ?? '';
    const count = (open.get(client) ?? 0) + (kind === 'invoke' ? 1 : -1);
    if (count === 0) open.delete(client);
    else open.set(client, count);
  };
  return { read, result: () => [...open.keys()] };
}
