/** The messages and steps of Multi-Paxos. Each slot of the log is one instance of Paxos; slots count from 1. */

import { type Ballot, ballotText } from '../../consensus/algorithm/ballot.ts';
import { type Command, commandText, isSameCommand } from '../../smr/algorithm/state-machine.ts';
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export { commandText, isSameCommand };

/** A slot and its value. A null command is a no-op. */
export type Entry = { readonly slot: number; readonly command: Command | null };
type InBallot = { readonly ballot: Ballot };
export type Proposal = Entry & InBallot;
/** Why a leader proposes a value: a client asked, a promise reported it, or no promise reported the slot. */
export type Reason = 'request' | 'reported' | 'hole';
type Reply = { readonly request: number; readonly result: string | null };

export const messages = {
  /** Phase 1a, for all slots from `first` on. */
  Prepare: message<InBallot & { readonly first: number }>({
    tone: 'seeking',
    caption: ({ ballot }) => `prepare ${ballotText(ballot)}`,
  }),
  /** Phase 1b, with the last proposal that the server accepted in each of those slots. */
  Promise: message<InBallot & { readonly accepted: readonly Proposal[] }>({
    reply: true,
    tone: 'seeking',
    caption: ({ accepted }) => (accepted.length === 0 ? 'promise' : `promise: ${slotsText(accepted)}`),
  }),
  Accept: message<Proposal>({ tone: 'leading', caption: (proposal) => `accept ${entryText(proposal)}` }),
  Accepted: message<InBallot & { readonly slot: number }>({
    reply: true,
    tone: 'leading',
    caption: ({ slot }) => `accepted ${slot}`,
  }),
  /** `ballot` is the higher one that the server has promised. */
  Refuse: message<InBallot>({
    reply: true,
    tone: 'following',
    caption: ({ ballot }) => `no: saw ${ballotText(ballot)}`,
  }),
  Chosen: message<{ readonly entries: readonly Entry[] }>({
    caption: ({ entries }) => (entries.length === 1 ? `chosen ${entries[0]?.slot}` : `${entries.length} chosen`),
  }),
  Heartbeat: message<InBallot & { readonly applied: number }>({
    tone: 'leading',
    caption: () => 'heartbeat',
    routine: () => true,
  }),
  /** Asks for the chosen values from slot `first` on. */
  CatchUp: message<{ readonly first: number }>({ caption: ({ first }) => `missing slot ${first}` }),
  Request: message<Command>({ caption: (command) => commandText(command) }),
  Reply: message<Reply>({ reply: true, caption: ({ result }) => (result === null ? 'ok' : `it is ${result}`) }),
  Redirect: message<{ readonly request: number; readonly leader: ProcessId | null }>({
    reply: true,
    caption: ({ leader }) => (leader === null ? 'no leader' : `ask ${leader}`),
  }),
};

export const steps = {
  /** The leader takes over the open slots before `next`, the first one for new commands. */
  lead: (who: ProcessId, { ballot, next }: InBallot & { readonly next: number }) =>
    `${who} ends phase 1 of ballot ${ballotText(ballot)}; new commands start at slot ${next}`,
  propose: (who: ProcessId, { slot, command }: Proposal & { readonly reason: Reason }) =>
    `${who} proposes ${commandText(command)} for slot ${slot}`,
  accept: (who: ProcessId, { slot, command, ballot }: Proposal) =>
    `${who} accepts ${commandText(command)} for slot ${slot} in ballot ${ballotText(ballot)}`,
  learn: (who: ProcessId, { slot, command }: Entry) =>
    `${who} learns that ${commandText(command)} is chosen for slot ${slot}`,
  apply: (who: ProcessId, { slot, command }: Entry) => `${who} applies slot ${slot}:${commandText(command)}`,
  skip: (who: ProcessId, { slot, command }: Entry) =>
    `${who} skips slot ${slot}: its client’s session is already past ${commandText(command)}`,
};

export type ServerEvent = EventsOf<Omit<typeof messages, 'Reply' | 'Redirect'>>;
export type Of<Type extends ServerEvent['type']> = Extract<ServerEvent, { type: Type }>;
export const { send, step, stepsIn, lastStep, payloadAt } = vocabularyOf(messages, steps);

/** `3:x=1` */
function entryText({ slot, command }: Entry): string {
  return `${slot}:${commandText(command)}`;
}

/** `slot 3`, or `4 slots`. */
function slotsText(entries: readonly Entry[]): string {
  return entries.length === 1 ? `slot ${entries[0]?.slot}` : `${entries.length} slots`;
}
