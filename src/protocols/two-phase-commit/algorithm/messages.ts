/** What coordinator and participants say to each other (Gray 1978, §5.8.3; presumed abort: Mohan, Lindsay, Obermarck 1986, §3). */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export type Resolution = 'commit' | 'abort';
/** `txn` counts the coordinator's transactions. */
export type Transaction = { readonly txn: number };
export type Write = Transaction & { readonly key: string; readonly value: string };
export type Request = { readonly request: number; readonly key: string; readonly value: string };
export type Reply = { readonly request: number; readonly outcome: Resolution };
export type Vote = Transaction & { readonly yes: boolean };
export type Decision = Transaction & { readonly outcome: Resolution };

export const messages = {
  Request: message<Request>({ caption: ({ key, value }) => `write ${key}=${value}` }),
  Reply: message<Reply>({ reply: true, caption: ({ outcome }) => (outcome === 'commit' ? 'committed' : 'aborted') }),
  Prepare: message<Write>({ tone: 'seeking', caption: ({ key, value }) => `prepare ${key}=${value}` }),
  Vote: message<Vote>({ reply: true, tone: 'seeking', caption: ({ yes }) => (yes ? 'vote yes' : 'vote no') }),
  Decision: message<Decision>({ tone: 'leading', caption: ({ outcome }) => outcome }),
  Ack: message<Transaction>({ reply: true, tone: 'leading', caption: () => 'done' }),
  /** A participant in doubt asks how it ended. */
  AskOutcome: message<Transaction>({ tone: 'following', caption: () => 'decision?' }),
};

export const steps = {
  begin: (who: ProcessId, { txn, key, value }: Write) =>
    `${who} begins transaction ${txn}: it asks everybody to prepare ${key}=${value}`,
  vote: (who: ProcessId, { txn, yes }: Vote) => `${who} votes ${yes ? 'yes' : 'no'} on transaction ${txn}`,
  decide: (who: ProcessId, { txn, outcome }: Decision) =>
    `${who} ${outcome === 'commit' ? 'commits' : 'aborts'} transaction ${txn}`,
  end: (who: ProcessId, { txn }: Transaction) => `${who} forgets transaction ${txn}`,
};

export type CommitEvent = EventsOf<typeof messages>;
export type Of<Type extends CommitEvent['type']> = Extract<CommitEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, messageOf, payloadAt } = vocabularyOf(messages, steps);

export function isResolution(word: string | null): word is Resolution {
  return word === 'commit' || word === 'abort';
}
