/** Lamport's clock: one counter a process (Lamport 1978, “Conditions for our system of clocks”, rules IR1 and IR2). */
import { wholeNumber } from '../../sim/define.ts';
import type { ClockRules } from '../stamped-talk.ts';

export const lamportClock: ClockRules<number> = {
  kind: 'lamport',
  zero: () => 0,
  /** IR1: the counter grows between any two events of one process. */
  next: (now) => now + 1,
  /** IR2: a receive event is later than what the process knew and later than the message. */
  receive: (now, received, { flaws }) => (flaws.includes('no-merge-on-receipt') ? now : Math.max(now, received)) + 1,
  forgets: 'forget-counter',
  initial: { counter: wholeNumber() },
  tell(process, { value, of, before, received = 0 }) {
    const had = `${process} had counted to ${before}.`;
    if (of === 'local') return `${had} Its local step is event ${value}.`;
    if (of === 'send') return `${had} Its send event is ${value}, and the message carries the ${value}.`;
    return value > received
      ? `${had} The message says ${received}. So the receive event is max(${before}, ${received}) + 1 = ${value}.`
      : `${had} It ignores the ${received} in the message. So the receive event is only ${before} + 1 = ${value}.`;
  },
};
