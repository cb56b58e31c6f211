/** The actions and settings beside the figure of TrueTime. */
import { type Controls, MS, type Scenario } from '../toolkit.ts';

export const controls = ({ processes: [first = ''], clients: [client = ''], workload }: Scenario): Controls => ({
  // One client sends both, so the second write begins after the first has ended.
  actions: ['x', 'y'].map((key) => ({ request: `${client} write ${key}=${workload.length}`, title: `Write ${key}` })),
  settings: [
    { option: 'epsilon', range: { from: 0, to: 100 * MS, step: MS } },
    {
      clock: 'skew',
      process: first,
      title: `Clock of ${first}`,
      range: { from: -300 * MS, to: 300 * MS, step: 10 * MS },
    },
    { flaw: 'no-commit-wait', title: 'Commit wait' },
  ],
});
