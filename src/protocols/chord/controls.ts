/** The actions and settings beside the figure of Chord. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press } from '../toolkit.ts';
import { ringSize } from './algorithm/options.ts';

/** Odd, so that successive lookups visit every key of the ring. */
const KEY_STRIDE = 23;

export const controls = (): Controls => ({
  actions: [
    { request: lookUp, title: 'Look up a key' },
    { fault: crash, title: 'Crash a node' },
  ],
  settings: [
    { option: 'fingers' },
    { option: 'successors', title: 'Successor list', range: { from: 1, to: 4, step: 1 } },
  ],
});

function lookUp(press: Press): string {
  const { scenario } = press;
  const key = ((scenario.workload.length + 1) * KEY_STRIDE) % ringSize(scenario);
  return `lookup key=${key} node=${pressedProcess(press, [...press.withRole('member'), ...scenario.processes])}`;
}

/** First a node across the ring, where long fingers point. Then its successors, until a successor list runs out. */
function crash(press: Press): string {
  const { processes } = press.scenario;
  const across = Math.floor(processes.length / 2) + 1;
  return `crash ${pressedProcess(press, [...processes.slice(across), ...processes.slice(0, across)])}`;
}
