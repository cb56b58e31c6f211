/** The actions and settings beside the figure of ZooKeeper. */
import { type Controls, MS, type Press } from '../../core/sim/define.ts';
import { onHolder } from '../common/lock-holder.ts';

export const controls = (): Controls => ({
  actions: [
    { request: lock, title: 'Ask for the lock' },
    { fault: (press) => onHolder(press, 'holding', (id) => `crash ${id}`), title: 'Crash the holder' },
    { fault: (press) => onHolder(press, 'holding', (id) => `pause ${id} for=2s`), title: 'Pause the holder 2 s' },
  ],
  settings: [
    { option: 'sessionTimeout', range: { from: 300 * MS, to: 3000 * MS, step: 150 * MS } },
    { option: 'watch', title: 'Waiters watch', labels: { previous: 'The node before', lowest: 'The lowest node' } },
  ],
});

/** The last client that is free, or else the last that waits, since the runs crash and pause the first. */
function lock({ selected, withRole }: Press): string {
  const clients = ['holding', 'waiting', 'client'].flatMap(withRole);
  const client = clients.find((id) => id === selected) ?? clients.at(-1);
  return client ? `${client} lock` : 'lock';
}
