/** The actions and settings beside the figure of checkpoint and restart. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press } from '../toolkit.ts';
import { COORDINATOR } from './algorithm/options.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: (press) => `${crash(press)} for=500ms`, title: 'Crash a node for 0.5 s' },
    { fault: crash, title: 'Crash one for good' },
  ],
  settings: [
    { option: 'recovery', labels: { restart: 'Restart all nodes', 'carry-on': 'Carry on' } },
    { option: 'checkpointEvery', title: 'Steps per checkpoint' },
    { option: 'checkpointTime', range: { from: 25 * MS, to: 500 * MS, step: 25 * MS } },
  ],
});

function crash(press: Press): string {
  return `crash ${pressedProcess(
    press,
    press.scenario.processes.filter((id) => id !== COORDINATOR),
  )}`;
}
