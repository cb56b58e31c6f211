/** What a participant stores, and its rules for voting and ending. Three-phase commit shares them. */
import { type PersistentMap, type ProcessId, type Reaction, type RuleChanges, rulesOver } from '../../toolkit.ts';
import { isResolution, type Of, type Resolution, send, step, type Write } from './messages.ts';
import { BOOK } from './options.ts';

/** On stable storage, all three: its data, the transaction that it has voted yes on, and how others ended. */
export interface Database {
  readonly values: Readonly<Record<string, string>>;
  readonly prepared: Write | null;
  readonly decided: PersistentMap<Resolution>;
}

interface Voter extends Database {
  readonly options: { readonly vote: string };
  readonly rules: RuleChanges;
}

export interface NamedDatabase extends Database {
  readonly id: ProcessId;
}

/** What goals see. `decision` is about the latest transaction that it knows, and `value` about the key x. */
export function databaseFields({ values, prepared, decided }: Database) {
  const decision = prepared === null ? latestDecision(decided) : null;
  return { prepared: prepared !== null, decision, value: values.x ?? null };
}

export function latestDecision(decided: Database['decided']): Resolution | null {
  const latest = decided.entries().reduce((most, [txn]) => Math.max(most, Number(txn)), 0);
  return decided.get(String(latest)) ?? null;
}

const rule = rulesOver(({ rules }: Voter) => rules, {
  willing: ['condition', 'this database is set to vote yes', ({ options }) => options.vote === 'yes'],
  decided: ['condition', 'it has already committed or aborted this transaction'],
  committed: ['condition', 'it has committed this transaction'],
  inDoubt: ['condition', 'it has voted yes on this transaction, and knows no decision'],
});

export const votesYes = rule('votes-yes', {
  says: 'It is willing to commit, and has not decided this transaction.',
  source: BOOK,
  facts: ['willing', 'decided'],
  is: 'willing and not decided',
});

export function canPrepare(state: Voter, { payload }: Of<'Prepare'>): boolean {
  return votesYes(state, { decided: state.decided.get(String(payload.txn)) !== undefined });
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

export const peerAnswer = rule('peer-answer', {
  says: 'It tells its decision. In doubt, it gives no answer.',
  source: BOOK,
  facts: ['inDoubt', 'committed'],
  gives: 'text',
  choices: ['commit', 'abort'],
  is: "if inDoubt then none else if committed then 'commit' else 'abort'",
});

/** Who has not voted aborts, so that the one who asks can: it will never vote yes on this transaction. */
export function answerInquiry<State extends Voter>(
  state: State,
  { from, payload: { txn } }: Omit<Of<'AskOutcome'>, 'type'>,
): Reaction<State> {
  const inDoubt = state.prepared?.txn === txn;
  const [next, effects] = inDoubt ? [state, []] : end(state, txn, 'abort');
  const outcome = peerAnswer(next, { inDoubt, committed: next.decided.get(String(txn)) === 'commit' });
  return [next, isResolution(outcome) ? [...effects, send(from, 'Decision', { txn, outcome })] : effects];
}
