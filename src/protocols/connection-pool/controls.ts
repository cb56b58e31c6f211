/** The actions and settings beside the figure of connection pools. */
import type { Controls } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [{ title: 'Delay a response', fault: 'delay first Response by=270ms' }],
  settings: [
    { option: 'pool', range: { from: 0, to: 4, step: 1 } },
    { option: 'sockets', range: { from: 1, to: 16, step: 1 } },
    { option: 'interval', title: 'Request every' },
  ],
});
