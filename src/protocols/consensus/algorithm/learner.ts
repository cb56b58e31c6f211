/** A learner counts what acceptors have accepted, and asks for it where messages were lost. */

import { chart, type ProcessId, type Reaction, type RuleChanges } from '../../toolkit.ts';
import { ballotText } from './ballot.ts';
import { those } from './cast.ts';
import { type Of, type Proposal, send, step } from './messages.ts';
import type { ConsensusInput } from './options.ts';
import { hasEnoughAccepts } from './quorum.ts';

export interface Learner {
  /** Acceptors, and proposers: a value may be known to these alone where acceptors are down. */
  readonly asked: readonly ProcessId[];
  readonly acceptors: number;
  readonly rules: RuleChanges;
  readonly poll: number;
  /** By ballot: who is known to have accepted in it. */
  readonly acceptances: Readonly<Record<string, readonly ProcessId[]>>;
  readonly decided: Proposal | null;
}

function create({ processes, options, rules }: ConsensusInput): Learner {
  const acceptors = those('acceptor', processes);
  return {
    asked: [...acceptors, ...those('proposer', processes)],
    acceptors: acceptors.length,
    rules,
    poll: options.poll,
    acceptances: {},
    decided: null,
  };
}

/** A value is chosen when a majority has accepted it in one ballot. */
function countAccepted(state: Learner, { from, payload }: Of<'Accepted'>): Reaction<Learner> {
  const ballot = ballotText(payload.ballot);
  const by = [...new Set([...(state.acceptances[ballot] ?? []), from])].sort();
  const next = { ...state, acceptances: { ...state.acceptances, [ballot]: by } };
  const isChosen = hasEnoughAccepts(state, { accepts: by.length, acceptors: state.acceptors });
  return isChosen ? decide(next, payload) : [next, []];
}

function decide(state: Learner, decided: Proposal): Reaction<Learner> {
  return state.decided === null ? [{ ...state, decided }, [step('decide', decided)]] : [state, []];
}

export const learner = chart<Learner, Of<'Accepted' | 'Decided'>>(create)({
  id: 'learner',
  delays: { poll: (state) => state.poll },
  guards: { isDecided: (state) => state.decided !== null },
  actions: {
    countAccepted,
    learnDecision: (state, { payload }: Of<'Decided'>) => decide(state, payload),
    askAgain: (state) => [state, state.asked.map((to) => send(to, 'Ask', {}))],
  },
  initial: 'learning',
  states: {
    learning: {
      always: { guard: 'isDecided', target: 'decided' },
      on: { Accepted: { actions: 'countAccepted' }, Decided: { actions: 'learnDecision' } },
      after: { poll: { target: 'learning', reenter: true, actions: 'askAgain' } },
    },
    decided: {},
  },
});
