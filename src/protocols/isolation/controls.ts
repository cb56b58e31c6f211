/** The actions and settings beside the figure of isolation levels. */
import type { Controls, Press } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { title: 'Read x', request: (press) => `${clientOf(press)} read x` },
    { title: 'Write x', request: (press) => `${clientOf(press)} write x=${newValue(press)}` },
    { title: 'Commit', request: (press) => `${clientOf(press)} commit` },
  ],
  settings: [
    {
      option: 'level',
      labels: {
        'read-uncommitted': 'Read uncommitted',
        'read-committed': 'Read committed',
        'repeatable-read': 'Repeatable read',
        snapshot: 'Snapshot isolation',
        'two-phase-locking': 'Two-phase locking',
        optimistic: 'Optimistic',
        serializable: 'Serializable snapshot',
      },
    },
  ],
});

/** A transaction's statements must come from one client, even while that client waits for a lock. */
function clientOf({ scenario: { clients }, selected }: Press): string {
  return clients.find((id) => id === selected) ?? clients[0] ?? '';
}

function newValue({ scenario: { workload } }: Press): number {
  return 1 + workload.filter(({ op, key }) => op === 'write' && key === 'x').length;
}
