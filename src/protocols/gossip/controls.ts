/** The actions and settings beside the figure of gossip. */
import type { Controls, Scenario } from '../toolkit.ts';

export const controls = ({ options }: Scenario): Controls => ({
  actions: [
    { fault: 'crash informed', title: 'Crash a node that knows' },
    { fault: `drop first ${options.mode === 'pull' ? 'Answer' : 'Push'}`, title: 'Lose a message' },
  ],
  settings: [
    { option: 'mode', labels: { push: 'Push', pull: 'Pull', 'push-pull': 'Push and pull' } },
    { option: 'fanout' },
    { count: 'S', title: 'Nodes', range: { from: 4, to: 16, step: 1 } },
  ],
});
