/** Deliveries that hide what the lab adds to the paper: epochs, and the handshake at the start of each. */

import type { HeldRun, ProcessId, Waiting } from '../../toolkit.ts';
import { chainOf } from '../algorithm/configuration.ts';
import { configurationIn } from './state.ts';

export const DOWNWARD = ['Attached', 'Update'];

/** Messages of older epochs never arrive. */
export function current(run: HeldRun, type: string | readonly string[], to: ProcessId | readonly ProcessId[]): Waiting {
  const { epoch } = configurationIn(run);
  return { type, to, where: (payload: { readonly epoch: number }) => payload.epoch === epoch };
}

/** Tells the servers the newest chain, without moving any update. */
export function reconfigure(run: HeldRun): void {
  run.deliverAll(current(run, ['Configure', 'Attach'], chainOf(configurationIn(run))));
  finishHandshakes(run);
}

/** Each of these servers in turn gets all that its predecessor has. */
export function passDown(run: HeldRun, servers: readonly ProcessId[]): void {
  for (const id of servers) run.deliverAll(current(run, DOWNWARD, id));
  finishHandshakes(run);
}

function finishHandshakes(run: HeldRun): void {
  run.deliverAll({
    type: 'Attached',
    where: ({ updates }: { readonly updates: readonly unknown[] }) => updates.length === 0,
  });
}

/** A client hears of a new chain only when it acts, or it would resend its update at once. */
export function locate(run: HeldRun, client: ProcessId): void {
  run.deliver(current(run, 'Configure', client));
}
