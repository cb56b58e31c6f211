/** The actions and settings beside the figure of sagas. */
import type { Controls } from '../toolkit.ts';
import { PAYMENTS } from './algorithm/options.ts';

export const controls = (): Controls => ({
  actions: [
    { title: 'Order a book', request: 'order item=book' },
    { title: 'Order a lamp', request: 'order item=lamp' },
    // The charge is stored, and its message is not yet sent.
    {
      title: `Crash ${PAYMENTS} for 0.3 s`,
      fault: `when "step decide outcome=charged" crash ${PAYMENTS} after=1ms for=300ms`,
      starts: { request: 'order item=book' },
    },
  ],
  settings: [
    { option: 'lamps', title: 'Lamps in stock', range: { from: 0, to: 3, step: 1 } },
    { flaw: 'no-compensation', title: 'Compensate' },
    { flaw: 'no-outbox', title: 'Use an outbox' },
  ],
});
