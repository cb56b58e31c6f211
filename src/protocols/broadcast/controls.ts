/** The actions and settings beside the figure of broadcast. */
import { type Controls, MS } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';

export const controls = (): Controls => ({
  actions: [
    {
      fault: (press) => `trigger ${pressedProcess(press, press.scenario.processes)} timer=ask`,
      title: 'Ask a question',
    },
    { fault: 'delay first Post by=150ms', title: 'Delay a message' },
    { fault: 'when "send Post" crash it', title: 'Crash the sender midway' },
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
