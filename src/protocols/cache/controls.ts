/** The actions and settings beside the figure of caches. */
import type { Controls } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [{ request: 'read' }, { request: 'write' }, { title: 'Delay a set', fault: 'delay first Set by=400ms' }],
  settings: [
    { flaw: 'no-lease', title: 'Leases' },
    { option: 'ttl', range: { from: 0, to: 300_000, step: 50_000 }, labels: { 0: '0: no limit' } },
    { option: 'databaseDeletes', title: 'Database deletes too' },
  ],
});
