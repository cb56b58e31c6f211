/** The actions and settings beside the figure of dotted version vectors. */
import type { Controls, Scenario } from '../toolkit.ts';

export function controls({ clients }: Scenario): Controls {
  // Two writers that do not read each other's values make siblings.
  const writers = clients.filter((_, index) => index === 0 || index === clients.length - 1);
  return {
    actions: [
      ...writers.map((client) => ({ request: `${client} write`, title: `${client} writes` })),
      ...clients.slice(0, 1).map((client) => ({ request: `${client} read`, title: `${client} reads` })),
    ],
    settings: [
      {
        title: 'Versions',
        choices: [
          { title: 'Vector and dot' },
          { title: 'Vector without a dot', flaws: ['no-dot'] },
          { title: 'One vector for all', flaws: ['replica-vectors'] },
          { title: 'A counter per client', flaws: ['client-vectors'] },
        ],
      },
      { flaw: 'ignore-context', title: 'Replace what was read' },
    ],
  };
}
