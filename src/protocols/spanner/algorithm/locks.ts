/** The account's lock, with wound-wait against deadlocks (Spanner §4.2.1). */
import { present } from '../../toolkit.ts';
import { newestIn, outcomeOf } from './ledger.ts';
import { type Of, send, step, type Transfer } from './messages.ts';
import { PAPER } from './options.ts';
import type { Lock, Next, Server } from './replica.ts';
import { rule } from './timestamps.ts';

export function lockOf({ lock }: Server): Lock {
  return present(lock ?? undefined, 'lock');
}

function byAge(a: Transfer, b: Transfer): number {
  return a.began - b.began || (a.client < b.client ? -1 : 1);
}

export function enqueue(state: Server, { payload: { transfer } }: Of<'Lock'>): Next {
  const { client, attempt } = transfer;
  const holder = state.lock?.transfer;
  const isKnown = [holder, ...state.waiting].some((one) => one?.client === client && one.attempt >= attempt);
  if (isKnown || outcomeOf(state.ledger, transfer) !== undefined) return [state, []];
  const waiting = [...state.waiting.filter((one) => one.client !== client), transfer].sort(byAge);
  const waits = holder && (state.lock?.balance !== undefined || !displaces(state, transfer, holder));
  return [{ ...state, waiting }, waits ? [step('lock-wait', { transfer, holder: holder.client })] : []];
}

export function grant(state: Server): Next {
  const transfer = present(state.waiting[0], 'waiting transfer');
  return [{ ...state, lock: { transfer }, waiting: state.waiting.slice(1) }, [step('lock', { transfer })]];
}

export function sendBalance(state: Server): Next {
  const { transfer } = lockOf(state);
  return [state, [send(transfer.client, 'Locked', { transfer, ...newestIn(state.ledger) })]];
}

export const wounds = rule('wounds', {
  says: 'An older transfer takes the lock from a younger one that has not written yet. Otherwise it waits.',
  source: `${PAPER}, §4.2.1`,
  facts: ['began', 'holderBegan', 'winsTie'],
  is: 'began < holderBegan or began = holderBegan and winsTie',
});

/** A client's new attempt also takes the lock from its abandoned one. */
function displaces(state: Server, { client, began }: Transfer, holder: Transfer): boolean {
  return (
    client === holder.client || wounds(state, { began, holderBegan: holder.began, winsTie: client < holder.client })
  );
}

export function rivalOf(state: Server): Transfer | undefined {
  return state.waiting.find((one) => state.lock !== null && displaces(state, one, state.lock.transfer));
}

export function wound(state: Server): Next {
  const { transfer } = lockOf(state);
  const by = present(rivalOf(state), 'rival').client;
  return [{ ...state, lock: null }, [step('wound', { transfer, by }), send(transfer.client, 'Wounded', { transfer })]];
}

export function expire(state: Server): Next {
  return [{ ...state, lock: null }, [step('expire', { transfer: lockOf(state).transfer })]];
}
