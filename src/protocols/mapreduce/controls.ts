/** The actions and settings beside the figure of MapReduce. */
import type { Controls, Press, Scenario } from '../../core/sim/define.ts';
import { isWorker, MASTER } from './algorithm/options.ts';

export function controls({ processes }: Scenario): Controls {
  const [first = '', second = first] = processes.filter(isWorker);
  return {
    actions: [
      { title: 'Crash a worker', fault: crashWorker },
      { title: 'Crash the master', fault: `when "receive Done" crash ${MASTER}` },
    ],
    settings: [
      { count: 'W', title: 'Workers', range: { from: 1, to: 6, step: 1 } },
      { option: 'slowdown', process: second, title: `${second} slowdown`, range: { from: 1, to: 10, step: 1 } },
      { option: 'backupTasks' },
    ],
  };
}

/** The selected worker, or the first that does not crash yet. It has just finished a task, so a map's output is lost. */
function crashWorker({ scenario: { processes, faults }, selected }: Press): string {
  const workers = processes.filter(isWorker);
  const survives = (id: string) => !faults.some((fault) => fault.kind === 'crash' && fault.process === id);
  const worker = workers.find((id) => id === selected) ?? workers.find(survives) ?? workers[0];
  return `when "receive Done from ${worker}" crash ${worker}`;
}
