/** Payments as the trace has them: how often sent, when booked, when answered. */

import { messageAt, stepAt } from '../../../src/protocols/rpc/algorithm/messages.ts';
import type { Trace } from '../../../src/protocols/toolkit.ts';

interface PaymentRecord {
  readonly sends: number[];
  readonly effects: { readonly at: number; readonly receipt: number }[];
  /** Tries that were recognised as copies. */
  repeats: number;
  answeredAt?: number;
}

/** Of a run with one client, in the order of their numbers. */
export function paymentsIn(trace: Trace): readonly PaymentRecord[] {
  const payments: PaymentRecord[] = [];
  const record = ({ request }: { request: number }) =>
    (payments[request - 1] ??= { sends: [], effects: [], repeats: 0 });
  for (let id = 0; id < trace.length; id += 1) {
    const [message, step] = [messageAt(trace, id), stepAt(trace, id)];
    if (message?.type === 'Request' || message?.type === 'Publish') record(message.payload).sends.push(id);
    if (step?.name === 'book') record(step.detail).effects.push({ at: step.at, receipt: step.detail.receipt });
    if (step?.name === 'repeat') record(step.detail).repeats += 1;
    if (step?.name === 'answered') record(step.detail).answeredAt = step.at;
  }
  return payments;
}
