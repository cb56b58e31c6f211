/** What a process tells its neighbour, and what it records of its clock; µs. */
import type { EventsOf, ProcessId, WithReading } from '../../toolkit.ts';
import { inMs, message, timeText, vocabularyOf } from '../../toolkit.ts';

/** The clock's reading, and the interval that true time lies in if the clock keeps its promise. */
export type Reading = { readonly wall: number; readonly earliest: number; readonly latest: number };
/** How long a message took by the two clocks: what they differ by is in it. */
type Heard = { readonly from: ProcessId; readonly sent: number; readonly took: number };

export const messages = {
  /** What the sender's clock read when it sent this. */
  Time: message<{ readonly wall: number }>({ caption: ({ wall }) => `it is ${inSeconds(wall)}` }),
};

export const steps = {
  read: (who: ProcessId, { wall, earliest }: Reading) =>
    `${who} reads ${inSeconds(wall)} and allows for an error of ${inMs(wall - earliest, 3)}`,
  heard: (who: ProcessId, { from, took }: Heard) =>
    `${who} finds that the message from ${from} ${took < 0 ? `arrived ${inMs(-took, 3)} before it was sent` : `took ${inMs(took, 3)}`}`,
};

export type DriftEvent = (EventsOf<typeof messages> | { readonly type: 'interval' }) & WithReading;
export const { send, step, detailOf, stepsIn } = vocabularyOf(messages, steps);

export function inSeconds(micros: number): string {
  return timeText(micros, 6);
}
