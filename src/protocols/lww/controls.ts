/** The actions and settings beside the figure of last write wins. */
import { type Controls, MS, type Scenario } from '../toolkit.ts';

export function controls({ processes }: Scenario): Controls {
  const replica = processes.at(-1) ?? '';
  return {
    actions: [{ request: 'write' }, { request: 'read' }],
    settings: [
      {
        title: 'Timestamps',
        choices: [
          { title: 'Time of day', options: { stamps: 'lamport' }, flaws: ['wall-clock-stamps'] },
          { title: 'Lamport clock', options: { stamps: 'lamport' } },
          { title: 'Naive hybrid clock', options: { stamps: 'hybrid' } },
          { title: 'Hybrid logical clock', options: { stamps: 'hlc' } },
        ],
      },
      {
        clock: 'skew',
        process: replica,
        title: `Clock of ${replica}`,
        range: { from: -1000 * MS, to: 1000 * MS, step: 25 * MS },
      },
    ],
  };
}
