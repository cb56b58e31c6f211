/** The messages of two-phase commit, the round between vote and decision, and the termination protocol. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import { messages as twoPhaseMessages, steps as twoPhaseSteps } from '../../two-phase-commit/shared.ts';

export type Transaction = { readonly txn: number };
export type Suspicion = Transaction & { readonly process: ProcessId };
/** How far a participant has come that has voted yes and knows no decision. */
export type Progress = 'in doubt' | 'precommitted';

const { Request, Reply, Prepare, Vote, Decision, AskOutcome } = twoPhaseMessages;
const { begin, vote, decide } = twoPhaseSteps;

export const messages = {
  Request,
  Reply,
  Prepare,
  Vote,
  PreCommit: message<Transaction>({ title: 'Precommit', tone: 'following', caption: () => 'precommit' }),
  Ack: message<Transaction>({ reply: true, tone: 'following', caption: () => 'ack' }),
  Decision,
  /** To the next in line, from a participant whose coordinator is silent. */
  Elect: message<Transaction>({ tone: 'seeking', caption: () => 'take over' }),
  StateRequest: message<Transaction>({ tone: 'seeking', caption: () => 'your state?' }),
  State: message<Transaction & { readonly state: Progress }>({
    reply: true,
    tone: 'seeking',
    caption: ({ state }) => state,
  }),
  AskOutcome,
  /** The answer to `AskOutcome` from a process that has also restarted without a decision. */
  Recovering: message<Transaction>({ reply: true, caption: () => 'restarted too' }),
};

export const steps = {
  begin,
  vote,
  precommit: (who: ProcessId, { txn }: Transaction) => `${who} precommits transaction ${txn}`,
  decide,
  suspect: (who: ProcessId, { process }: Suspicion) => `${who} times out and assumes that ${process} has crashed`,
  'take-over': (who: ProcessId, { txn }: Transaction) => `${who} becomes the coordinator of transaction ${txn}`,
};

export type CommitEvent = EventsOf<typeof messages>;
export type Of<Type extends CommitEvent['type']> = Extract<CommitEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, messageOf } = vocabularyOf(messages, steps);
