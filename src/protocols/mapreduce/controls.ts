/** The actions and settings beside the figure of MapReduce. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press, Scenario } from '../toolkit.ts';
import { isWorker, MASTER } from './algorithm/options.ts';

export function controls({ processes }: Scenario): Controls {
  const [first = '', second = first] = processes.filter(isWorker);
  return {
    actions: [
      { title: 'Crash a worker', fault: crashWorker },
      { title: 'Crash the master', fault: `crash ${MASTER}` },
    ],
    settings: [
      { count: 'W', title: 'Workers', range: { from: 1, to: 6, step: 1 } },
      { option: 'slowdown', process: second, title: `${second} slowdown`, range: { from: 1, to: 10, step: 1 } },
      { option: 'backupTasks' },
    ],
  };
}

function crashWorker(press: Press): string {
  return `crash ${pressedProcess(press, press.scenario.processes.filter(isWorker))}`;
}
