/** What clients, proposers, acceptors and learners say to each other (Lamport, Paxos Made Simple, 2001). */
import { type EventsOf, message, type ProcessId, type TraceEvent, vocabularyOf } from '../../toolkit.ts';
import { type Ballot, ballotText } from './ballot.ts';

type InBallot = { readonly ballot: Ballot };
export type Proposal = InBallot & { readonly value: string };

export const messages = {
  Prepare: message<InBallot>({ tone: 'seeking', caption: ({ ballot }) => `prepare ${ballotText(ballot)}` }),
  /** Carries the proposal of the highest ballot that the acceptor has accepted. */
  Promise: message<InBallot & { readonly accepted: Proposal | null }>({
    reply: true,
    tone: 'seeking',
    caption: ({ accepted }) => (accepted === null ? 'promise' : `promise: has ${accepted.value}`),
  }),
  Accept: message<Proposal>({ tone: 'leading', caption: ({ value }) => `accept ${value}` }),
  Accepted: message<Proposal>({ reply: true, tone: 'leading', caption: ({ value }) => `accepted ${value}` }),
  /** The acceptor has promised a higher ballot, and says which. */
  Refuse: message<InBallot & { readonly promised: Ballot }>({
    reply: true,
    tone: 'following',
    caption: ({ promised }) => `no: saw ${ballotText(promised)}`,
  }),
  Decided: message<Proposal>({ reply: true, caption: ({ value }) => `decided ${value}` }),
  /** A learner that knows nothing asks what was accepted; acceptors that have, and proposers that know the end, answer. */
  Ask: message<Record<string, never>>({ caption: () => 'known?' }),
  Request: message<{ readonly request: number; readonly value: string }>({ caption: ({ value }) => `write ${value}` }),
  /** What the register holds, whoever proposed it. */
  Reply: message<{ readonly request: number; readonly value: string }>({
    reply: true,
    caption: ({ value }) => `it is ${value}`,
  }),
};

export const steps = {
  promise: (who: ProcessId, { ballot, accepted }: InBallot & { readonly accepted: Proposal | null }) =>
    `${who} promises ballot ${ballotText(ballot)}${accepted === null ? '' : ` and reports ${proposalText(accepted)}`}`,
  refuse: (who: ProcessId, { ballot, promised }: InBallot & { readonly promised: Ballot }) =>
    `${who} refuses ballot ${ballotText(ballot)}: it has promised ${ballotText(promised)}`,
  /** `adopted`: the ballot whose value a promise carried; null: the proposer was free to choose. */
  propose: (who: ProcessId, { ballot, value, adopted }: Proposal & { readonly adopted: Ballot | null }) =>
    `${who} proposes ${value} in ballot ${ballotText(ballot)}${adopted === null ? '' : `; a promise reported ballot ${ballotText(adopted)}`}`,
  accept: (who: ProcessId, { ballot, value }: Proposal) => `${who} accepts ${value} in ballot ${ballotText(ballot)}`,
  decide: (who: ProcessId, { ballot, value }: Proposal) => `${who} decides ${value} in ballot ${ballotText(ballot)}`,
  'give-up': (who: ProcessId) => `${who} gives up; whether its value is chosen stays unknown`,
};

export type ConsensusEvent = EventsOf<typeof messages>;
export type Of<Type extends ConsensusEvent['type']> = Extract<ConsensusEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastReceived, lastStep, messageOf } = vocabularyOf(messages, steps);

/** The ballot that a proposer starts with this event; undefined: it starts none. */
export function ballotStartedBy(event: TraceEvent): Ballot | undefined {
  if (event.kind !== 'step' || event.name !== 'role' || event.detail.role !== 'preparing') return undefined;
  return event.detail.ballot as Ballot; // the kernel records the proposer's `epoch` with its role
}

export function proposalText({ ballot, value }: Proposal): string {
  return `${value} at ${ballotText(ballot)}`;
}
