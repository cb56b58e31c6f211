/** The actions and settings beside the figure of routing. */
import { type Controls, type Press, type Scenario, stateIn } from '../toolkit.ts';
import { router } from './algorithm/router.ts';
import { destinationOf } from './algorithm/state.ts';

export function controls({ processes }: Scenario): Controls {
  const destination = destinationOf(processes);
  return {
    actions: [
      { title: 'Cut a link', fault: cutLink },
      { title: `Crash ${destination}`, fault: `crash ${destination}` },
    ],
    settings: [
      {
        option: 'mode',
        title: 'Announce',
        labels: { distance: 'Distances', 'split-horizon': 'With poisoned reverse', path: 'Whole paths (BGP)' },
      },
      {
        title: 'Network',
        choices: [
          { title: 'Ring', options: { links: 'ring' } },
          { title: 'Line', options: { links: 'line' } },
          { title: 'Mesh', options: { links: 'mesh' } },
        ],
      },
      { option: 'infinity' },
    ],
  };
}

/** The selected router's next hop, or else the last link that the packets cross. */
function cutLink({ scenario: { processes }, world, selected }: Press): string {
  const destination = destinationOf(processes);
  const nextOf = (id: string | undefined) => stateIn(router, world, id)?.route?.next;
  if (nextOf(selected)) return `cut ${selected}-${nextOf(selected)}`;
  let last = processes.find((id) => stateIn(router, world, id)?.isSource);
  // Routes can form a loop.
  for (let hops = 0; hops < processes.length && nextOf(last) !== destination; hops++) last = nextOf(last) ?? undefined;
  const [neighbor = processes[1]] = stateIn(router, world, destination)?.neighbors ?? [];
  return `cut ${destination}-${nextOf(last) === destination ? last : neighbor}`;
}
