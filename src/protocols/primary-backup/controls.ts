/** The actions and settings beside the figure of primary and backups. */
import { type Controls, MS } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { request: 'write' },
    { fault: 'crash primary', title: 'Crash the primary' },
    { fault: 'partition primary/rest', title: 'Cut off the primary' },
  ],
  settings: [
    { option: 'ack', labels: { primary: 'The primary alone', majority: 'A majority', all: 'All servers' } },
    { option: 'failoverTimeout', range: { from: 100 * MS, to: 1500 * MS, step: 50 * MS } },
    { count: 'S', title: 'Servers', range: { from: 2, to: 5, step: 1 } },
  ],
});
