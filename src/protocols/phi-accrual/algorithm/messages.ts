/** Heartbeats, and what a detector makes of them. */
import type { EventsOf, Micros, ProcessId, WithReading } from '../../toolkit.ts';
import { inMs, message, vocabularyOf } from '../../toolkit.ts';

/** `life`: how often the sender had started before; with `number` it tells new heartbeats from old ones and copies. */
export type Heartbeat = { readonly life: number; readonly number: number };

export const messages = {
  Heartbeat: message<Heartbeat>({
    tone: 'following',
    caption: ({ number }) => `heartbeat ${number}`,
    routine: () => true,
  }),
};

export type About = { readonly process: ProcessId };
/** Rounded to what can be read: whole µs, thousandths of φ. */
type Level = About & {
  readonly elapsed: Micros;
  readonly mean: Micros;
  readonly std: Micros;
  readonly phi: number;
};

export const steps = {
  phi: (who: ProcessId, { process, phi, elapsed }: Level) =>
    `${who} computes φ = ${phi} for ${process} after ${inMs(elapsed, 0)} of silence`,
  suspect: (who: ProcessId, { process }: About) => `${who} suspects ${process}`,
  trust: (who: ProcessId, { process }: About) => `${who} trusts ${process} again`,
};

/** A message or a timer, with what the clock reads. */
export type AccrualEvent = (EventsOf<typeof messages> | { readonly type: 'period' | 'check' }) & WithReading;
export const { send, step, messageOf, stepAt, stepsIn, lastStep } = vocabularyOf(messages, steps);

/** Whether `next` was sent after `last`. */
export function isNewer(next: Heartbeat, last: Heartbeat | null): boolean {
  if (last === null) return true;
  return next.life > last.life || (next.life === last.life && next.number > last.number);
}
