/** The actions and settings beside the figure of ZooKeeper. */
import { type Controls, MS, type Press } from '../toolkit.ts';

const ASK = { request: lock, title: 'Ask for the lock' };

export const controls = (): Controls => ({
  actions: [
    ASK,
    { fault: (press) => onHolder(press, (id) => `crash ${id}`), title: 'Crash the holder', starts: ASK },
    { fault: (press) => onHolder(press, (id) => `pause ${id} for=2s`), title: 'Pause the holder for 2 s', starts: ASK },
  ],
  settings: [
    { option: 'sessionTimeout', range: { from: 300 * MS, to: 3000 * MS, step: 150 * MS } },
    { option: 'watch', title: 'Waiters watch', labels: { previous: 'The node before', lowest: 'The lowest node' } },
  ],
});

/** The holder is a client, and a line can name only a server by its role. */
function onHolder({ withRole }: Press, fault: (target: string) => string): string {
  const [holder] = withRole('holding');
  return holder ? fault(holder) : `when "step role role=holding" ${fault('it')}`;
}

/** The last client that is free, or else the last that waits, since the runs crash and pause the first. */
function lock({ selected, withRole }: Press): string {
  const clients = ['holding', 'waiting', 'client'].flatMap(withRole);
  const client = clients.find((id) => id === selected) ?? clients.at(-1);
  return client ? `${client} lock` : 'lock';
}
