/** The actions and settings beside the figure of broadcast. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press } from '../toolkit.ts';

const ASK = {
  fault: (press: Press) => `trigger ${pressedProcess(press, press.scenario.processes)} timer=ask`,
  title: 'Ask a question',
};

export const controls = (): Controls => ({
  actions: [
    ASK,
    { fault: 'delay first Post by=150ms', title: 'Delay a message', starts: ASK },
    { fault: 'when "send Post" crash it', title: 'Crash the sender midway', starts: ASK },
  ],
  settings: [
    {
      option: 'order',
      title: 'Broadcast',
      labels: {
        'best-effort': 'Best-effort',
        reliable: 'Reliable',
        fifo: 'FIFO order',
        causal: 'Causal order',
        total: 'Total order',
      },
    },
    { option: 'typing', range: { from: 10 * MS, to: 200 * MS, step: 10 * MS } },
  ],
});
