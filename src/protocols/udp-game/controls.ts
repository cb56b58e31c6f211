/** The actions and settings beside the figure of the game over UDP. */
import type { Controls, Scenario } from '../toolkit.ts';
import { isPlayer } from './algorithm/messages.ts';

export function controls({ processes }: Scenario): Controls {
  const player = processes.find(isPlayer);
  return {
    actions: [
      { title: 'Lose a snapshot', fault: `drop first Snapshot to ${player}` },
      { title: `Cut off ${player} for 0.5 s`, fault: `isolate ${player} for=500ms` },
    ],
    settings: [
      {
        title: 'Transport',
        choices: [
          { title: 'UDP', network: { transport: 'datagram' } },
          { title: 'Reliable stream', network: { transport: 'reliable' } },
        ],
      },
      { network: 'loss', range: { from: 0, to: 40, step: 5 } },
      { option: 'tick', title: 'Snapshot every' },
    ],
  };
}
