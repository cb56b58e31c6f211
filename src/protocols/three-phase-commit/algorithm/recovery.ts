/**
 * A process that restarts without a decision takes no further part in it: the others may have gone on without it. It
 * asks them for the outcome. If every process, the coordinator too, is in that state, nobody has committed or ever will,
 * so it aborts. That is why a precommit need not be on stable storage.
 */
import { type ProcessId, type Reaction, type RuleChanges, rulesOver } from '../../toolkit.ts';
import { type Of, send } from './messages.ts';
import { BOOK } from './options.ts';

export interface Recovery {
  readonly rules: RuleChanges;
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

const rule = rulesOver(({ rules }: Recovery) => rules, {
  restarted: ['number', 'the others that restarted without a decision', ({ restarted }) => restarted.length],
  others: ['number', 'all other processes', ({ others }) => others.length],
});

export const allRestarted = rule('all-restarted', {
  says: 'It aborts only if all others have also restarted without a decision.',
  source: BOOK,
  facts: ['restarted', 'others'],
  is: 'restarted = others',
});
