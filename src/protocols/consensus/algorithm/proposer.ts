/** A proposer: it takes a client's value, asks for promises, and proposes the value that the promises leave it. */

import { chart, drawWithin, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import type { Ballot } from './ballot.ts';
import { those } from './cast.ts';
import { type ConsensusEvent, type Of, type Proposal, send, step } from './messages.ts';
import type { ConsensusInput } from './options.ts';
import { hasEnoughAccepts, hasEnoughPromises } from './quorum.ts';

/** Kept over a crash: no ballot is ever used twice, and what was decided stays so. */
interface Stable {
  /** The last that it has begun; null: none. */
  readonly ballot: Ballot | null;
  /** The value that its client wants; null: nothing was asked for. */
  readonly requested: string | null;
  readonly decided: Proposal | null;
}

export interface Proposer extends Stable, Pick<ConsensusInput, 'id' | 'seed' | 'options' | 'rules'> {
  readonly acceptors: readonly ProcessId[];
  /** Proposers and learners: they are told of a decision. */
  readonly others: readonly ProcessId[];
  /** Whether its timeout is long enough for an answer where time is bounded. */
  readonly coversRoundTrip: boolean;
  /** The highest round that a refusal has named. */
  readonly highestRound: number;
  /** Who has promised in this ballot, by name, and the proposal of the highest ballot that came with a promise. */
  readonly promises: readonly ProcessId[];
  readonly highestAccepted: Proposal | null;
  /** What it has proposed in this ballot, and who has accepted it. */
  readonly proposal: Proposal | null;
  readonly acceptances: readonly ProcessId[];
  /** Requests to be answered once it is known what was decided. */
  readonly waiting: readonly { readonly client: ProcessId; readonly request: number }[];
}

type Next = Reaction<Proposer>;

const rule = rulesOver(({ rules }: Proposer) => rules, {
  ballot: ['ballot', 'the ballot in the message'],
  reported: ['ballot', 'the ballot of the proposal that this promise reports'],
  myBallot: ['ballot', 'this proposer’s ballot', ({ ballot }) => ballot],
  myRound: ['number', 'the round of this proposer’s last ballot, or 0', ({ ballot }) => ballot?.round ?? 0],
  highestRound: ['number', 'the highest round that a refusal has named, or 0', ({ highestRound }) => highestRound],
  kept: [
    'ballot',
    'the ballot of the report that the proposer has kept so far',
    (state) => state.highestAccepted?.ballot ?? null,
  ],
  reportedValue: [
    'text',
    'the value of the report that the proposer has kept',
    (state) => state.highestAccepted?.value ?? null,
  ],
});

function create({ id, processes, seed, options, rules, delayBound }: ConsensusInput): Proposer {
  const acceptors = those('acceptor', processes);
  return {
    id,
    seed,
    acceptors,
    others: processes.filter((other) => other !== id && !acceptors.includes(other)),
    rules,
    options,
    coversRoundTrip: options.timeout >= 2 * delayBound,
    ballot: null,
    requested: null,
    decided: null,
    highestRound: 0,
    promises: [],
    highestAccepted: null,
    proposal: null,
    acceptances: [],
    waiting: [],
  };
}

export const keepsBallot = rule('keeps-ballot', {
  says: 'A proposer’s last ballot stays on disk.',
  source: 'Paxos Made Simple §2.5',
  is: 'true',
});

export function proposerStorage(state: Proposer): Stable {
  const { ballot, requested, decided } = state;
  return { ballot: keepsBallot(state) ? ballot : null, requested, decided };
}

/** The first value that a client wants is the one that it proposes; who comes later is told how it ends. */
function handleRequest(state: Proposer, { from, payload: { request, value } }: Of<'Request'>): Next {
  if (state.decided !== null) return [state, [send(from, 'Reply', { request, value: state.decided.value })]];
  const known = state.waiting.some((one) => one.client === from && one.request === request);
  const waiting = known ? state.waiting : [...state.waiting, { client: from, request }];
  return [{ ...state, waiting, requested: state.requested ?? value }, []];
}

export const nextRound = rule('next-round', {
  says: 'It takes a round above all that it knows.',
  source: 'Paxos Made Simple §2.5',
  facts: ['myRound', 'highestRound'],
  gives: 'number',
  is: 'max(myRound, highestRound) + 1',
});

/** Phase 1a. */
function prepare(state: Proposer): Next {
  const ballot = { round: nextRound(state), process: state.id };
  return [
    { ...state, ballot, promises: [], highestAccepted: null, proposal: null, acceptances: [] },
    state.acceptors.map((to) => send(to, 'Prepare', { ballot })),
  ];
}

export const keepsReport = rule('keeps-report', {
  says: 'Of the reported proposals, it keeps the one with the highest ballot.',
  source: 'Paxos Made Simple §2.2, P2c',
  facts: ['reported', 'kept'],
  is: 'reported > kept',
});

function handlePromise(state: Proposer, { from, payload: { accepted } }: Of<'Promise'>): Next {
  if (state.promises.includes(from)) return [state, []];
  const { highestAccepted: highest } = state;
  const isHigher = accepted !== null && keepsReport(state, { reported: accepted.ballot });
  return [{ ...state, promises: [...state.promises, from].sort(), highestAccepted: isHigher ? accepted : highest }, []];
}

export const adoptsValue = rule('adopts-value', {
  says: 'If a value was reported, it proposes that one instead of its own.',
  source: 'Paxos Made Simple §2.2, phase 2a',
  facts: ['reportedValue'],
  is: 'reportedValue != none',
});

export const ownIsRequested = rule('own-is-requested', {
  says: 'Its own value is one that a client has requested.',
  source: 'Paxos Made Simple §2.1',
  is: 'true',
});

/** Phase 2a. */
function propose(state: Proposer): Next {
  const { ballot, highestAccepted, requested, id } = state;
  if (ballot === null) return [state, []];
  const own = ownIsRequested(state) ? (requested ?? '') : `${id}’s guess`;
  const proposal = { ballot, value: adoptsValue(state) ? (highestAccepted?.value ?? own) : own };
  return [
    { ...state, proposal },
    [
      step('propose', { ...proposal, adopted: highestAccepted?.ballot ?? null }),
      ...state.acceptors.map((to) => send(to, 'Accept', proposal)),
    ],
  ];
}

function countAccepted(state: Proposer, { from }: Of<'Accepted'>): Next {
  return state.acceptances.includes(from)
    ? [state, []]
    : [{ ...state, acceptances: [...state.acceptances, from].sort() }, []];
}

/** A majority has accepted: the others are told, and the clients that wait. */
function announceDecision(state: Proposer): Next {
  const { proposal, others } = state;
  if (proposal === null) return [state, []];
  const [next, effects] = decide(state, proposal);
  return [next, [...effects, ...others.map((to) => send(to, 'Decided', proposal))]];
}

function decide(state: Proposer, decided: Proposal): Next {
  if (state.decided !== null) return [state, []];
  const replies = state.waiting.map(({ client, request }) => send(client, 'Reply', { request, value: decided.value }));
  return [{ ...state, decided, waiting: [] }, [step('decide', decided), ...replies]];
}

export const replyCounts = rule('reply-counts', {
  says: 'The answer counts if it is for the current ballot.',
  source: 'Paxos Made Simple §2.2',
  facts: ['ballot', 'myBallot'],
  is: 'ballot = myBallot',
});

export const backsOff = rule('backs-off', {
  says: 'After a refusal it waits a random time before it starts again.',
  source: 'Paxos Made Simple §2.4',
  is: 'true',
});

const refused = { guard: 'isCurrent', target: 'refused', actions: 'handleRefuse' } as const;

export const proposer = chart<Proposer, ConsensusEvent>(create)({
  id: 'proposer',
  delays: {
    timeout: (state) => state.options.timeout,
    backoff: ({ id, seed, ballot, options }) =>
      drawWithin(seed, `${id}/backoff/${ballot?.round ?? 0}`, options.backoff),
    thinking: (state) => state.options.thinking,
  },
  guards: {
    hasRequest: (state) => state.requested !== null,
    hasPromises: (state) =>
      hasEnoughPromises(state, { promises: state.promises.length, acceptors: state.acceptors.length }),
    needsNoThought: (state) => state.options.thinking === 0,
    neverBacksOff: (state) => !backsOff(state),
    isChosen: (state) =>
      hasEnoughAccepts(state, { accepts: state.acceptances.length, acceptors: state.acceptors.length }),
    isDecided: (state) => state.decided !== null,
    isCurrent: (state, event: Of<'Promise' | 'Refuse' | 'Accepted'>) => replyCounts(state, event.payload),
  },
  actions: {
    handleRequest,
    prepare,
    handlePromise,
    propose,
    countAccepted,
    // Somebody has promised a higher ballot: this one is given up.
    handleRefuse: (state, { payload: { promised } }: Of<'Refuse'>) => [
      { ...state, highestRound: Math.max(state.highestRound, promised.round) },
      [],
    ],
    announceDecision,
    learnDecision: (state, { payload }: Of<'Decided'>) => decide(state, payload),
    tellDecision: (state, { from }: Of<'Ask'>) => [
      state,
      state.decided === null ? [] : [send(from, 'Decided', state.decided)],
    ],
  },
  initial: 'idle',
  on: {
    Request: { actions: 'handleRequest' },
    Decided: { actions: 'learnDecision' },
    Ask: { actions: 'tellDecision' },
  },
  states: {
    idle: {
      always: [
        { guard: 'isDecided', target: 'decided' },
        { guard: 'hasRequest', target: 'preparing' },
      ],
    },
    preparing: {
      entry: 'prepare',
      always: [
        { guard: 'isDecided', target: 'decided' },
        { guard: 'hasPromises', target: 'choosing' },
      ],
      on: { Promise: { guard: 'isCurrent', actions: 'handlePromise' }, Refuse: refused },
      after: { timeout: { target: 'preparing', reenter: true } },
    },
    choosing: {
      always: [
        { guard: 'isDecided', target: 'decided' },
        { guard: 'needsNoThought', target: 'proposing' },
      ],
      on: { Refuse: refused },
      after: { thinking: 'proposing' },
    },
    proposing: {
      entry: 'propose',
      always: [
        { guard: 'isDecided', target: 'decided' },
        { guard: 'isChosen', target: 'decided', actions: 'announceDecision' },
      ],
      on: { Accepted: { guard: 'isCurrent', actions: 'countAccepted' }, Refuse: refused },
      after: { timeout: 'preparing' },
    },
    refused: {
      always: [
        { guard: 'isDecided', target: 'decided' },
        // Its own Accept may still have reached a majority.
        { guard: 'isChosen', target: 'decided', actions: 'announceDecision' },
        { guard: 'neverBacksOff', target: 'preparing' },
      ],
      on: { Accepted: { guard: 'isCurrent', actions: 'countAccepted' } },
      after: { backoff: 'preparing' },
    },
    decided: {},
  },
});
