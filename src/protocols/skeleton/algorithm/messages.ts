/**
 * What the processes say to each other.
 * Payloads are types, not interfaces, so that the compiler knows them to be JSON.
 */
import { type EventsOf, message, vocabularyOf } from '../../toolkit.ts';

export type Ping = { readonly round: number };

export const messages = {
  Ping: message<Ping>({ tone: 'seeking', caption: ({ round }) => `ping ${round}` }),
  /** Answers the ping of the same round. */
  Pong: message<Ping>({ reply: true, tone: 'following', caption: ({ round }) => `pong ${round}` }),
};

/** What a process receives: a type, who sent it, what it carries. */
export type PingEvent = EventsOf<typeof messages>;

/** What a process records in the timeline, as sentences: `decide: (who: ProcessId, { value }: Decision) => …`. */
export const steps = {};

/** Here are also `step`, to record one, and `stepOf` and `stepsIn`, to read the trace. */
export const { send, messageOf } = vocabularyOf(messages, steps);
