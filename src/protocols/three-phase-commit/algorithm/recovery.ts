/**
 * A process that restarts without a decision takes no further part in it: the others may have gone on without it. It
 * asks them for the outcome. If every process, the coordinator too, is in that state, nobody has committed or ever will,
 * so it aborts. That is why a precommit need not be on stable storage.
 */
import type { ProcessId, Reaction } from '../../../core/sim/define.ts';
import { type Of, send } from './messages.ts';

export interface Recovery {
  /** All other processes. */
  readonly others: readonly ProcessId[];
  /** Those of them that have also restarted without a decision. */
  readonly restarted: readonly ProcessId[];
}

export function askAll<State extends Recovery>(state: State, txn: number): Reaction<State> {
  return [state, state.others.map((to) => send(to, 'AskOutcome', { txn }))];
}

export function sayRecovering<State>(state: State, { from, payload }: Of<'AskOutcome'>): Reaction<State> {
  return [state, [send(from, 'Recovering', payload)]];
}

export function noteRecovering<State extends Recovery>(state: State, { from }: Of<'Recovering'>): Reaction<State> {
  return [{ ...state, restarted: state.others.filter((id) => id === from || state.restarted.includes(id)) }, []];
}

export function allRestarted({ others, restarted }: Recovery): boolean {
  return restarted.length === others.length;
}
