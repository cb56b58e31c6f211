/** Lamport's clock: one counter a process (Lamport 1978, “Conditions for our system of clocks”, rules IR1 and IR2). */
import { wholeNumber } from '../../core/sim/define.ts';
import type { ClockRules } from '../common/stamped-talk.ts';
import { tell } from './tell.ts';

export const lamportClock: ClockRules<number> = {
  kind: 'lamport',
  zero: () => 0,
  /** IR1: the counter grows between any two events of one process. */
  next: (now) => now + 1,
  /** IR2: a receive event is later than what the process knew and later than the message. */
  receive: (now, received, { flaws }) => (flaws.includes('no-merge-on-receipt') ? now : Math.max(now, received)) + 1,
  forgets: 'forget-counter',
  firstValue: { initial: { counter: wholeNumber() } },
  tell,
};
