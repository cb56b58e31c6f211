/** The actions and settings beside the figure of elections. */
import { type Controls, type Press, withStatus } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: 'crash leader', title: 'Crash the leader' },
    { fault: restart, title: 'Restart a node' },
    { fault: 'isolate leader', title: 'Cut off the leader' },
  ],
  settings: [
    { option: 'algorithm', labels: { bully: 'Bully', ring: 'Ring' } },
    { count: 'S', title: 'Nodes', range: { from: 3, to: 8, step: 1 } },
    { flaw: 'wait-too-short', title: 'Wait long enough' },
  ],
});

/** The highest node that is down, which then takes over. */
function restart({ scenario: { processes }, world, selected }: Press): string {
  const down = withStatus(world, 'crashed', processes);
  return `restart ${down.find((id) => id === selected) ?? down.at(-1) ?? processes.at(-1)}`;
}
