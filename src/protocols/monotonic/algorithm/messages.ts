/** Requests for the time and their replies, enough of NTP to move a clock while something is being measured; and what is measured. */
import { type EventsOf, inMs, message, type ProcessId, vocabularyOf, type WithReading } from '../../toolkit.ts';

type Round = { readonly round: number };

export const messages = {
  Request: message<Round>({ tone: 'seeking', caption: () => 'what time is it?' }),
  Reply: message<Round & { readonly time: number }>({
    reply: true,
    tone: 'leading',
    caption: ({ time }) => `it is ${inMs(time)}`,
  }),
};

/** A job that is done, as both clocks saw it; µs. */
export type Measured = {
  readonly wall: number;
  readonly monotonic: number;
  /** What the process takes the duration to be. */
  readonly duration: number;
  readonly tooLong: boolean;
};

export const steps = {
  measured: (who: ProcessId, { wall, monotonic, duration, tooLong }: Measured) =>
    `${who} measures a job of ${inMs(duration)}${tooLong ? ', too long' : ''}: ${inMs(wall)} by the time of day, ${inMs(monotonic)} monotonic`,
  adjust: (who: ProcessId, { by }: { readonly by: number; readonly mode: 'step' }) =>
    `${who} steps its time of day by ${inMs(by)}`,
};

export type MeasureEvent = (EventsOf<typeof messages> | { readonly type: 'job' | 'poll' }) & WithReading;
export type Of<Type extends MeasureEvent['type']> = Extract<MeasureEvent, { type: Type }>;
export const { send, step, detailOf, lastSent, stepsIn } = vocabularyOf(messages, steps);
