/** The actions and settings beside the figure of the retry storm. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Scenario } from '../toolkit.ts';
import { isPort } from './algorithm/options.ts';

export const controls = ({ processes }: Scenario): Controls => ({
  actions: [
    { fault: 'pause port for=700ms', title: 'Pause the server for 0.7 s' },
    {
      fault: (press) =>
        `pause ${pressedProcess(
          press,
          processes.filter((id) => !isPort(id)),
        )} for=2s`,
      title: 'Pause a sender for 2 s',
    },
  ],
  settings: [
    { option: 'retry', labels: { 'at-once': 'At once', exponential: 'With back-off' } },
    { option: 'capacity', title: 'Queue length' },
    { option: 'timeout', range: { from: 50 * MS, to: 400 * MS, step: 10 * MS } },
  ],
});
