/** What members of a group tell each other: that they are there, that they were heard, whom they have voted dead. */
import { type EventsOf, listOf, message, type ProcessId, vocabularyOf, type WithReading } from '../../toolkit.ts';

/** A process in one of its epochs: one that was declared dead joins again in the next. */
export type Member = { readonly process: ProcessId; readonly epoch: number };
export type Accused = { readonly dead: ProcessId; readonly epoch: number };
export type Declaration = Accused & { readonly voters: readonly ProcessId[] };

export const messages = {
  /** “I am here”, with everything its sender has voted for and knows to be decided. */
  Heartbeat: message<{
    readonly round: number;
    readonly epoch: number;
    readonly votes: readonly Member[];
    readonly dead: readonly Member[];
  }>({
    caption: ({ votes, dead }) => {
      const open = undecided(votes, dead);
      if (open.length === 0) return 'heartbeat';
      return open.length === 1 ? `vote: ${open[0]} dead` : `${open.length} nodes dead?`;
    },
    routine: ({ votes, dead }) => undecided(votes, dead).length === 0,
  }),
  /** Also a promise: not to vote the sender dead for one whole timeout. */
  HeartbeatAck: message<{ readonly round: number; readonly epoch: number }>({
    reply: true,
    tone: 'leading',
    caption: () => 'heard you',
    routine: () => true,
  }),
};

export const steps = {
  vote: (who: ProcessId, { dead, epoch }: Accused) => `${who} votes that ${dead} is dead (epoch ${epoch})`,
  declare: (who: ProcessId, { dead, epoch, voters }: Declaration) =>
    `${who} declares ${dead} dead (epoch ${epoch}): ${listOf(voters)} voted for it`,
  learn: (who: ProcessId, { dead, epoch }: Accused) => `${who} is told that ${dead} was declared dead (epoch ${epoch})`,
  act: (who: ProcessId, { epoch }: { readonly epoch: number }) => `${who} acts as a member in epoch ${epoch}`,
};

/** Whom some have voted dead, and not yet a majority. */
function undecided(votes: readonly Member[], dead: readonly Member[]): readonly ProcessId[] {
  return votes.filter(({ process, epoch }) => !includes(dead, process, epoch)).map(({ process }) => process);
}

/** Whether `members` holds the process in this epoch or a later one. */
export function includes(members: readonly Member[], process: ProcessId, epoch: number): boolean {
  return members.some((one) => one.process === process && one.epoch >= epoch);
}

type Timer = { readonly type: 'heartbeat' | 'interval' };
export type MemberEvent = (EventsOf<typeof messages> | Timer) & WithReading;
export type Of<Type extends MemberEvent['type']> = Extract<MemberEvent, { readonly type: Type }>;
export const { send, step, detailOf, messageOf, payloadAt, stepsIn, lastStep, lastReceived } = vocabularyOf(
  messages,
  steps,
);
