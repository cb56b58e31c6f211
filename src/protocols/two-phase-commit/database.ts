/** What a participant stores, and its rules for voting and ending. Three-phase commit shares them. */
import type { PersistentMap } from '../../core/base/persistent-map.ts';
import type { ProcessId, Reaction } from '../../core/sim/define.ts';
import { type Of, type Resolution, send, step, type Write } from './messages.ts';

/** On stable storage, all three: its data, the transaction that it has voted yes on, and how others ended. */
export interface Database {
  readonly values: Readonly<Record<string, string>>;
  readonly prepared: Write | null;
  readonly decided: PersistentMap<Resolution>;
}

export interface NamedDatabase extends Database {
  readonly id: ProcessId;
  readonly options: { readonly vote: string };
}

export function canPrepare(
  state: Database & { readonly options: { readonly vote: string } },
  { payload }: Of<'Prepare'>,
): boolean {
  return state.options.vote === 'yes' && state.decided.get(String(payload.txn)) === undefined;
}

/** The vote is on stable storage before it is sent: it is a promise to be able to commit. */
export function voteYes<State extends Database>(state: State, { from, payload }: Of<'Prepare'>): Reaction<State> {
  const { txn } = payload;
  return [{ ...state, prepared: payload }, [step('vote', { txn, yes: true }), send(from, 'Vote', { txn, yes: true })]];
}

/** Who votes no may abort at once: nobody can commit without it. */
export function voteNo<State extends Database>(
  state: State,
  { from, payload: { txn } }: Of<'Prepare'>,
): Reaction<State> {
  const vote = send(from, 'Vote', { txn, yes: false });
  const outcome = state.decided.get(String(txn));
  if (outcome !== undefined) return [state, outcome === 'abort' ? [vote] : []];
  const [next, effects] = end(state, txn, 'abort');
  return [next, [step('vote', { txn, yes: false }), ...effects, vote]];
}

/** The same question came again: the same answer. */
export function voteAgain<State extends Database>(
  state: State,
  { from, payload: { txn } }: Of<'Prepare'>,
): Reaction<State> {
  return [state, [send(from, 'Vote', { txn, yes: true })]];
}

export function end<State extends Database>(state: State, txn: number, outcome: Resolution): Reaction<State> {
  if (state.decided.get(String(txn)) !== undefined) return [state, []];
  const { prepared, values } = state;
  const mine = prepared?.txn === txn;
  const written = mine && outcome === 'commit' ? { ...values, [prepared.key]: prepared.value } : values;
  return [
    { ...state, prepared: mine ? null : prepared, values: written, decided: state.decided.set(String(txn), outcome) },
    [step('decide', { txn, outcome })],
  ];
}

/** Who has not voted aborts, so that the one who asks can: it will never vote yes on this transaction. */
export function answerInquiry<State extends Database>(
  state: State,
  { from, payload: { txn } }: Omit<Of<'AskOutcome'>, 'type'>,
): Reaction<State> {
  if (state.prepared?.txn === txn) return [state, []];
  const [next, effects] = end(state, txn, 'abort');
  return [next, [...effects, send(from, 'Decision', { txn, outcome: next.decided.get(String(txn)) ?? 'abort' })]];
}
