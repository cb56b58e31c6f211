/**
 * A participant: once it has voted yes it may neither commit nor abort by itself. It is in doubt, and its data stay
 * locked, until somebody who knows tells it how the transaction ended.
 */
import { chart, PersistentMap, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { answerInquiry, canPrepare, end, type NamedDatabase, voteAgain, voteNo, voteYes } from './database.ts';
import { type CommitEvent, isResolution, type Of, send } from './messages.ts';
import { BOOK, type CommitInput, isCoordinator, type Settings } from './options.ts';

export interface Participant extends NamedDatabase, Settings {
  readonly coordinator: ProcessId;
  readonly others: readonly ProcessId[];
}

function create({ id, processes, options, rules }: CommitInput): Participant {
  const coordinator = processes.find(isCoordinator) ?? id;
  const others = processes.filter((process) => process !== id && process !== coordinator);
  return { id, options, rules, coordinator, others, values: {}, prepared: null, decided: PersistentMap.empty() };
}

const rule = rulesOver(({ rules }: Pick<Participant, 'rules'>) => rules, {});

export const keepsVote = rule('keeps-vote', {
  says: 'A database’s yes vote stays on disk.',
  source: 'Gray 1978, §5.8.3',
  is: 'true',
});

export function participantStorage(state: Participant) {
  const { values, prepared, decided } = state;
  return { values, prepared: prepared !== null && keepsVote(state) ? prepared : null, decided };
}

function handleDecision(
  state: Participant,
  { from, payload: { txn, outcome } }: Of<'Decision'>,
): Reaction<Participant> {
  const [next, effects] = state.prepared?.txn === txn || outcome === 'abort' ? end(state, txn, outcome) : [state, []];
  // An abort needs no confirmation: whoever asks again is told the same.
  const confirms = outcome === 'commit' && from === state.coordinator;
  return [next, confirms ? [...effects, send(from, 'Ack', { txn })] : effects];
}

export const whenInDoubt = rule('in-doubt', {
  says: 'A database in doubt asks for the decision, and never decides alone.',
  source: BOOK,
  gives: 'text',
  choices: ['ask', 'commit', 'abort'],
  is: "'ask'",
});

/** The termination protocol: somebody may know, or may not have voted yet. */
function inquire(state: Participant): Reaction<Participant> {
  const { prepared, coordinator, others, options } = state;
  if (prepared === null) return [state, []];
  const asked = options.termination === 'cooperative' ? [coordinator, ...others] : [coordinator];
  return [state, asked.map((to) => send(to, 'AskOutcome', { txn: prepared.txn }))];
}

function guess(state: Participant): Reaction<Participant> {
  const outcome = whenInDoubt(state);
  return state.prepared !== null && isResolution(outcome) ? end(state, state.prepared.txn, outcome) : [state, []];
}

export const participant = chart<Participant, CommitEvent>(create)({
  id: 'participant',
  delays: { inquiry: (state) => state.options.inquiry },
  guards: {
    canPrepare,
    isSame: (state, event: Of<'Prepare'>) => event.payload.txn === state.prepared?.txn,
    isPrepared: (state) => state.prepared !== null,
    isAwaited: (state, event: Of<'Decision'>) => event.payload.txn === state.prepared?.txn,
    guesses: (state) => isResolution(whenInDoubt(state)),
    asks: (state) => whenInDoubt(state) === 'ask',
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
          { guard: 'asks', target: 'in doubt', reenter: true, actions: 'inquire' },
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
