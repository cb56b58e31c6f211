/** A learner counts what acceptors have accepted, and asks for it where messages were lost. */
import { setup } from 'xstate';
import { actions } from '../../sim/actor.ts';
import type { Outcome } from '../../sim/protocol.ts';
import type { ProcessId } from '../../sim/scenario.ts';
import { those } from './cast.ts';
import { ballotText, type Of, type Proposal, send, step } from './messages.ts';
import { type ConsensusInput, quorumOf } from './options.ts';

export interface Learner {
  /** Acceptors, and proposers: a value may be known to these alone where acceptors are down. */
  readonly asked: readonly ProcessId[];
  readonly quorum: number;
  readonly poll: number;
  /** By ballot: who is known to have accepted in it. */
  readonly acceptances: Readonly<Record<string, readonly ProcessId[]>>;
  readonly decided: Proposal | null;
}

type Stable = Pick<Learner, 'decided'>;

function create({ processes, options, flaws, stable }: ConsensusInput<Stable>): Learner {
  const acceptors = those('acceptor', processes);
  return {
    asked: [...acceptors, ...those('proposer', processes)],
    quorum: quorumOf(acceptors.length, flaws),
    poll: options.poll,
    acceptances: {},
    decided: stable?.decided ?? null,
  };
}

/** A value is chosen when a majority has accepted it in one ballot. */
function countAccepted(state: Learner, { from, payload }: Of<'Accepted'>): Outcome<Learner> {
  const ballot = ballotText(payload.ballot);
  const by = [...new Set([...(state.acceptances[ballot] ?? []), from])].sort();
  const next = { ...state, acceptances: { ...state.acceptances, [ballot]: by } };
  return by.length < state.quorum ? [next, []] : decide(next, payload);
}

function decide(state: Learner, decided: Proposal): Outcome<Learner> {
  return state.decided === null ? [{ ...state, decided }, [step('decide', decided)]] : [state, []];
}

const chart = setup({
  types: {} as { context: Learner; events: Of<'Accepted' | 'Decided'>; input: ConsensusInput<Stable> },
  delays: { poll: ({ context }) => context.poll },
  guards: { isDecided: ({ context }) => context.decided !== null },
  actions: actions({
    countAccepted,
    learnDecision: (state: Learner, { payload }: Of<'Decided'>) => decide(state, payload),
    askAgain: (state: Learner): Outcome<Learner> => [state, state.asked.map((to) => send(to, 'Ask', {}))],
  }),
});

export const learner = chart.createMachine({
  id: 'learner',
  context: ({ input }) => create(input),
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
