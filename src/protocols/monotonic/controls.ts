/** The actions and settings beside the figure of the two kinds of clock. */
import type { Controls, Scenario } from '../toolkit.ts';

export const controls = ({ processes: [, worker = ''] }: Scenario): Controls => ({
  actions: [
    { fault: `skew ${worker} by=500ms`, title: 'Set the clock 0.5 s ahead' },
    { fault: `skew ${worker} by=-500ms`, title: 'Set it 0.5 s back' },
  ],
  settings: [
    {
      title: 'Measure with',
      choices: [{ title: 'Monotonic clock' }, { title: 'Time of day', flaws: ['measure-with-time-of-day'] }],
    },
    { clock: 'drift', process: worker, title: 'Clock drift', range: { from: -500_000, to: 500_000, step: 10_000 } },
  ],
});
