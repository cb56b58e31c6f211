/** What a time server is asked and answers, with a checksum against accidents on the way. */
import type { EventsOf, ProcessId, WithReading } from '../../toolkit.ts';
import { count, Fnv64, listOf, message, timeText, vocabularyOf } from '../../toolkit.ts';
import { checkBitsOf } from './hamming.ts';

/** The server's time of day, µs. With a `code`, the checksum consists of its check bits. */
export type Time = {
  readonly round: number;
  readonly time: number;
  readonly checksum: string;
  readonly code?: 'hamming';
};
/** The answer as it arrived, the position in its block that the client flips, and the resulting time. */
export type Correction = Time & { readonly server: ProcessId; readonly position: number; readonly corrected: number };
export type Reason = 'checksum' | 'range';
export type Rejected = { readonly server: ProcessId; readonly reason: Reason; readonly time: number };
/** `bound`: how far from true time it can be, µs. */
export type Accepted = { readonly time: number; readonly bound: number; readonly servers: readonly ProcessId[] };

export const messages = {
  TimeRequest: message<{ readonly round: number }>({ tone: 'seeking', caption: () => 'time?' }),
  Time: message<Time>({ reply: true, tone: 'leading', caption: ({ time }) => `time: ${toldText(time)}` }),
};

export const steps = {
  reject: (who: ProcessId, { server, reason }: Rejected) =>
    `${who} rejects the answer of ${server}: ${reason === 'checksum' ? 'its checksum is wrong' : 'its time is out of range'}`,
  correct: (who: ProcessId, { server, position }: Correction) =>
    `${who} flips bit ${position} of a block in the answer of ${server}`,
  outvote: (who: ProcessId, { server }: { readonly server: ProcessId }) =>
    `${who} ignores ${server}: the majority says otherwise`,
  undecided: (who: ProcessId, { answers }: { readonly answers: number }) =>
    answers === 0
      ? `${who} has no valid answer`
      : `${who} has ${count(answers, 'valid answer')}, but no majority agrees`,
  accept: (who: ProcessId, { time, servers }: Accepted) =>
    `${who} accepts ${timeText(time)}, as ${listOf(servers)} say`,
};

export type TimeEvent = (EventsOf<typeof messages> | { readonly type: 'interval' | 'timeout' }) & WithReading;
export type Of<Type extends TimeEvent['type']> = Extract<TimeEvent, { readonly type: Type }>;
export const { send, step, stepOf, stepAt, stepsIn, payloadAt, messageOf, lastReceived } = vocabularyOf(
  messages,
  steps,
);

/** An accident on the way changes the time and not the checksum. Who means to lie makes a right one. */
export function checksumOf({ round, time, code }: Omit<Time, 'checksum'>): string {
  if (code === 'hamming') return checkBitsOf(time);
  const sum = new Fnv64();
  sum.add(`${round}/${time}`);
  return sum.digest();
}

/** `12.000 s`; a time that is nonsense as `31 years`. */
export function toldText(micros: number): string {
  const years = Math.floor(micros / 31_557_600e6);
  return years > 0 ? count(years, 'year') : timeText(micros);
}
