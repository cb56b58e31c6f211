/** Tells how far a clock is off, and whether its process allows for that. */

import { say } from '#say';
import { type AtStep, amount, narration, type Telling } from '../../toolkit.ts';
import type { messages, Reading, steps } from '../algorithm/messages.ts';
import { errorOf } from '../algorithm/process.ts';
import { misses } from '../claims/claims.ts';

/** A smaller error is not told, and one below `VISIBLE` is a detail; µs. */
export const RIGHT = 50;
const VISIBLE = 10_000;

export function offText(error: number): string {
  return `${amount(Math.abs(error))} ${error < 0 ? 'behind' : 'ahead'}`;
}

export const tell = narration<typeof messages, typeof steps>({ steps: { read: ofReading } });

function ofReading({ who: process, event, detail: reading }: AtStep<Reading>): Telling | undefined {
  const error = reading.wall - event.at;
  if (Math.abs(error) < RIGHT && !misses(reading, event.at)) return undefined;
  const reads = say`${process} reads its clock, which is ${offText(error)}.`;
  const half = amount(reading.wall - reading.earliest);
  if (misses(reading, event.at))
    return {
      title: `${process} is too far off`,
      text: say`${reads} It allows for <fault>only ±${half}</fault>, and cannot notice its mistake.`,
      weight: 'harm',
      despite: [errorOf],
    };
  return {
    title: `${process} is ${error < 0 ? 'behind' : 'ahead'}`,
    text: say`${reads} It cannot know that, so it allows for an error of ±${half}.`,
    weight: Math.abs(error) < VISIBLE ? 'detail' : 'turn',
    despite: [errorOf],
  };
}
