/** The actions and settings beside the figure of mutual exclusion. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press } from '../toolkit.ts';

const ASK = { fault: ask, title: 'Ask to enter' };

export const controls = (): Controls => ({
  actions: [ASK, { fault: 'crash inside', title: 'Crash the node inside', starts: ASK }],
  settings: [
    {
      option: 'algorithm',
      labels: {
        central: 'Central coordinator',
        'token-ring': 'Token ring',
        lamport: 'Lamport',
        'ricart-agrawala': 'Ricart-Agrawala',
      },
    },
    { count: 'S', title: 'Nodes', range: { from: 2, to: 6, step: 1 } },
    { flaw: 'no-tie-break', title: 'Break ties' },
  ],
});

function ask(press: Press): string {
  return `trigger ${pressedProcess(press, [...press.withRole('idle'), ...press.scenario.processes])} timer=ask`;
}
