/** The actions and settings beside the figure of Multi-Paxos. */
import type { Controls } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { request: 'write' },
    { fault: 'crash leader', title: 'Crash the leader' },
    { fault: 'partition leader/rest', title: 'Cut off the leader' },
  ],
  settings: [
    { count: 'S', title: 'Servers', range: { from: 3, to: 7, step: 1 } },
    { network: 'loss', range: { from: 0, to: 50, step: 5 } },
  ],
});
