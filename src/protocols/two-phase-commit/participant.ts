/**
 * A participant: once it has voted yes it may neither commit nor abort by itself. It is in doubt, and its data stay
 * locked, until somebody who knows tells it how the transaction ended.
 */
import { PersistentMap } from '../../base/persistent-map.ts';
import { chart, type Outcome as Next, type ProcessId } from '../../sim/define.ts';
import { type CommitEvent, type Of, type Outcome, send, step, type Write } from './messages.ts';
import { type CommitInput, isCoordinator, type Settings } from './options.ts';

export interface Participant extends Settings {
  readonly coordinator: ProcessId;
  readonly others: readonly ProcessId[];
  /** On stable storage, all three: its data, the transaction that it has voted yes on, and how others ended. */
  readonly values: Readonly<Record<string, string>>;
  readonly prepared: Write | null;
  readonly decided: PersistentMap<Outcome>;
}

function create({ id, processes, options, flaws }: CommitInput): Participant {
  const coordinator = processes.find(isCoordinator) ?? id;
  const others = processes.filter((process) => process !== id && process !== coordinator);
  return { options, flaws, coordinator, others, values: {}, prepared: null, decided: PersistentMap.empty() };
}

/** The flaw keeps the vote in memory only. */
export function participantStorage({ values, prepared, decided, flaws }: Participant) {
  return { values, prepared: flaws.includes('forget-vote') ? null : prepared, decided };
}

/** The vote is on stable storage before it is sent: it is a promise to be able to commit. */
function voteYes(state: Participant, { from, payload }: Of<'Prepare'>): Next<Participant> {
  const { txn } = payload;
  return [{ ...state, prepared: payload }, [step('vote', { txn, yes: true }), send(from, 'Vote', { txn, yes: true })]];
}

/** Who votes no may abort at once: nobody can commit without it. */
function voteNo(state: Participant, { from, payload: { txn } }: Of<'Prepare'>): Next<Participant> {
  const vote = send(from, 'Vote', { txn, yes: false });
  const outcome = state.decided.get(String(txn));
  if (outcome !== undefined) return [state, outcome === 'abort' ? [vote] : []];
  const [next, effects] = end(state, txn, 'abort');
  return [next, [step('vote', { txn, yes: false }), ...effects, vote]];
}

/** The same question came again: the same answer. */
function voteAgain(state: Participant, { from, payload: { txn } }: Of<'Prepare'>): Next<Participant> {
  return [state, [send(from, 'Vote', { txn, yes: true })]];
}

function end(state: Participant, txn: number, outcome: Outcome): Next<Participant> {
  if (state.decided.get(String(txn)) !== undefined) return [state, []];
  const { prepared, values } = state;
  const mine = prepared?.txn === txn;
  const written = mine && outcome === 'commit' ? { ...values, [prepared.key]: prepared.value } : values;
  return [
    { ...state, prepared: mine ? null : prepared, values: written, decided: state.decided.set(String(txn), outcome) },
    [step('decide', { txn, outcome })],
  ];
}

function handleDecision(state: Participant, { from, payload: { txn, outcome } }: Of<'Decision'>): Next<Participant> {
  const [next, effects] = state.prepared?.txn === txn || outcome === 'abort' ? end(state, txn, outcome) : [state, []];
  // An abort needs no confirmation: whoever asks again is told the same.
  const confirms = outcome === 'commit' && from === state.coordinator;
  return [next, confirms ? [...effects, send(from, 'Ack', { txn })] : effects];
}

/** The termination protocol: somebody may know, or may not have voted yet. */
function inquire(state: Participant): Next<Participant> {
  const { prepared, coordinator, others, options } = state;
  if (prepared === null) return [state, []];
  const asked = options.termination === 'cooperative' ? [coordinator, ...others] : [coordinator];
  return [state, asked.map((to) => send(to, 'AskOutcome', { txn: prepared.txn }))];
}

function guess(state: Participant): Next<Participant> {
  return state.prepared === null ? [state, []] : end(state, state.prepared.txn, 'abort');
}

/** Who has not voted aborts, so that the one who asks can: it will never vote yes on this transaction. */
function answerInquiry(state: Participant, { from, payload: { txn } }: Of<'AskOutcome'>): Next<Participant> {
  if (state.prepared?.txn === txn) return [state, []];
  const [next, effects] = end(state, txn, 'abort');
  return [next, [...effects, send(from, 'Decision', { txn, outcome: next.decided.get(String(txn)) ?? 'abort' })]];
}

export const participant = chart<Participant, CommitEvent>(create)({
  id: 'participant',
  delays: { inquiry: (state) => state.options.inquiry },
  guards: {
    canPrepare: (state, event: Of<'Prepare'>) =>
      state.options.vote === 'yes' && state.decided.get(String(event.payload.txn)) === undefined,
    isSame: (state, event: Of<'Prepare'>) => event.payload.txn === state.prepared?.txn,
    isPrepared: (state) => state.prepared !== null,
    isAwaited: (state, event: Of<'Decision'>) => event.payload.txn === state.prepared?.txn,
    guesses: (state) => state.flaws.includes('guess-when-in-doubt'),
  },
  actions: { voteYes, voteNo, voteAgain, handleDecision, inquire, guess, answerInquiry },
  initial: 'working',
  on: { Decision: { actions: 'handleDecision' }, AskOutcome: { actions: 'answerInquiry' } },
  states: {
    working: {
      // After a crash it finds its vote on stable storage, and is in doubt again.
      always: { guard: 'isPrepared', target: 'in doubt' },
      on: { Prepare: [{ guard: 'canPrepare', target: 'in doubt', actions: 'voteYes' }, { actions: 'voteNo' }] },
    },
    'in doubt': {
      after: {
        inquiry: [
          { guard: 'guesses', target: 'working', actions: 'guess' },
          { target: 'in doubt', reenter: true, actions: 'inquire' },
        ],
      },
      on: {
        // Another transaction finds the data locked.
        Prepare: [{ guard: 'isSame', actions: 'voteAgain' }, { actions: 'voteNo' }],
        Decision: [{ guard: 'isAwaited', target: 'working', actions: 'handleDecision' }, { actions: 'handleDecision' }],
      },
    },
  },
});
