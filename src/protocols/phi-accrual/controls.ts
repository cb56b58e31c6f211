/** The actions and settings beside the figure of the φ accrual detector. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press, type ProcessId } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: (press) => `drop first Heartbeat from ${watchedOf(press)}`, title: 'Lose a heartbeat', obstacle: isDown },
    { fault: (press) => `pause ${watchedOf(press)} for=500ms`, title: 'Pause a node for 0.5 s' },
  ],
  settings: [
    { option: 'threshold' },
    {
      option: 'model',
      labels: { normal: 'Normal', logistic: 'Logistic (Akka)', exponential: 'Exponential (Cassandra)' },
    },
    { network: 'delay', range: { from: 10 * MS, to: 200 * MS, step: 10 * MS } },
  ],
});

function isDown(press: Press): string | undefined {
  const node = watchedOf(press);
  return press.world.processes.some(({ id, status }) => id === node && status === 'crashed')
    ? `${node} is down.`
    : undefined;
}

/** The first node watches the others. */
function watchedOf(press: Press): ProcessId {
  return pressedProcess(press, press.scenario.processes.slice(1).toReversed());
}
