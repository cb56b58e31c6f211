/** What detectors say to each other: a heartbeat is sent unasked, a ping asks for an answer. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import * as strings from '../strings.ts';

/** `life`: how often the asker had started before. Rounds begin again with each life, so an answer names both. */
export type Ping = { readonly life: number; readonly round: number };

export const messages = {
  /** Numbered by the sender from 1 after each start. */
  Heartbeat: message<{ readonly number: number }>({
    tone: 'leading',
    caption: ({ number }) => strings.heartbeatNumber(number),
  }),
  Ping: message<Ping>({ tone: 'seeking', caption: ({ round }) => strings.ping(round) }),
  /** Answers the ping of the same life and round. */
  Pong: message<Ping>({ reply: true, tone: 'leading', caption: ({ round }) => strings.pong(round) }),
  /** Comes from the machine of a process that has crashed. */
  CrashNotice: message<Record<string, never>>({
    title: 'Crash notice',
    tone: 'seeking',
    caption: () => strings.crashNotice,
  }),
};

export type About = { readonly process: ProcessId };
/** `announced`: a crash notice has caused it, not a timeout. */
export type Suspicion = About & { readonly announced?: true };

export const steps = {
  suspect: (who: ProcessId, { process }: Suspicion) => strings.suspects(who, process),
  trust: (who: ProcessId, { process }: About) => strings.trustsAgain(who, process),
};

/** A message, or a timer: `timeout` of one peer, with `round` 0 where a heartbeat is overdue. */
export type DetectorEvent =
  | EventsOf<typeof messages>
  | { readonly type: 'period' }
  | { readonly type: 'timeout'; readonly peer: ProcessId; readonly round: number };
export type Of<Type extends DetectorEvent['type']> = Extract<DetectorEvent, { type: Type }>;
export const { send, step, stepsIn, lastSent, lastReceived } = vocabularyOf(messages, steps);
