/** The actions and settings beside Raft's figure. */
import type { Controls } from '../toolkit.ts';
import * as strings from './strings.ts';

export const controls = (): Controls => ({
  actions: [{ request: 'write' }, { request: 'read' }, { fault: 'crash leader', title: strings.crashTheLeader }],
  settings: [
    { count: 'S', title: strings.servers, range: { from: 3, to: 9, step: 1 } },
    { option: 'electionTimeout', range: { from: 30_000, to: 600_000, step: 10_000 } },
    {
      option: 'reads',
      labels: {
        log: strings.readsThroughTheLog,
        'read-index': strings.readsAfterAMajority,
        lease: strings.readsUnderALease,
        'leader-local': strings.readsFromTheLeader,
        'any-follower': strings.readsFromAnyServer,
      },
    },
  ],
});
