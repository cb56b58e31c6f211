/** The actions and settings beside the figure of timing models. */
import { type Controls, MS, type Scenario } from '../toolkit.ts';

const SETTLING = { timing: 'partially-synchronous', gst: 2000 * MS } as const;

export const controls = ({ processes: [, server], model }: Scenario): Controls => ({
  actions: [
    { fault: `crash ${server}`, title: 'Crash the server' },
    { fault: `pause ${server} for=300ms`, title: 'Pause it for 0.3 s' },
  ],
  settings: [
    {
      title: 'Timing',
      choices: [
        { title: 'Synchronous', model: { timing: 'synchronous' } },
        { title: 'Partially synchronous', model: model.timing === SETTLING.timing ? model : SETTLING },
        { title: 'Asynchronous', model: { timing: 'asynchronous' } },
      ],
    },
    { network: 'delay', title: 'Usual delay d', range: { from: 5 * MS, to: 50 * MS, step: 5 * MS } },
  ],
});
