/** The actions and settings beside the figure of load balancers. */
import type { Controls, Press } from '../toolkit.ts';
import { serversOf } from './algorithm/cast.ts';

export const controls = (): Controls => ({
  actions: [
    { title: 'Crash a server for 2 s', fault: (press) => `crash ${serverOf(press)} for=2s` },
    { title: 'Slow a server for 2 s', fault: (press) => `slow ${serverOf(press)} by=500ms for=2s` },
  ],
  settings: [
    {
      option: 'policy',
      labels: {
        'round-robin': 'Round-robin',
        random: 'Random',
        'least-requests': 'Fewest open requests',
        'two-choices': 'Better of two servers',
        'two-draws': 'Better of two draws',
        leader: 'The leader',
      },
    },
    { option: 'rate', title: 'Requests/s' },
    { option: 'waitDurationInOpenState', title: 'Eject for', range: { from: 500_000, to: 5_000_000, step: 500_000 } },
  ],
});

/** The selected server, or else the first that is up. */
function serverOf({ scenario, world, selected }: Press): string | undefined {
  const servers = serversOf(scenario);
  const isUp = (server: string) => world.processes.some(({ id, status }) => id === server && status === 'up');
  return servers.find((id) => id === selected) ?? servers.find(isUp) ?? servers[0];
}
