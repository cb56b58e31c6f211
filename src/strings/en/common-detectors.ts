/** What all failure detectors say about their work, and why a timeout can end at an unusual time. */

import { list } from '../language.ts';
import { say } from '../say.ts';

export const forced = (process: string) => say`The timeout of ${process} is cut short.`;
export const overdue = (process: string) => say`The timeout of ${process} ran out during its own pause.`;
export const drifted = (process: string) => say`The timeout of ${process} runs out by its drifting clock.`;
export const unwatched = 'No failure detector is running.';
export const watched = 'Failure detection runs again.';
export const timeUnwatched = 'The longest time without a failure detector';
export const trustsCrashed = (observer: string, subject: string) =>
  say`${observer} has not noticed the crash of ${subject}.`;
export const noneTrusted = 'No crashed process stays trusted.';
export const timeTrusted = 'The longest time that a detector trusts a crashed process';
export const suspectsRestarted = (observer: string, subject: string) =>
  say`${observer} still suspects ${subject}, which has restarted.`;
export const noneSuspected = 'No suspicion from before a restart remains.';
export const timeSuspected = 'The longest suspicion after a restart';
export const mistakeCount = 'The number of false suspicions';
export const mistakeTime = 'The total length of false suspicions';
export const awaitsSignOfLife = (observer: string, names: readonly string[]) =>
  say`${observer} suspects ${list(names)} and waits for a sign of life.`;
