/** The actions and settings beside the figure of Kafka. */
import type { Controls } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { request: 'C1 write', title: 'Produce' },
    { fault: 'crash leader', title: 'Crash the leader' },
    // The producer still reaches it, so with acks=1 the next record is acknowledged and lost.
    { fault: 'partition leader/rest', title: 'Cut off the leader' },
  ],
  settings: [
    { option: 'acks', title: 'acks', labels: { 0: '0: nobody', 1: '1: the leader', all: 'all: those in sync' } },
    { option: 'min.insync.replicas', range: { from: 1, to: 3, step: 1 } },
  ],
});
