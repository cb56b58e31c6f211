/** The actions and settings beside the figure of checkpoint and restart. */
import { type Controls, MS, type Press } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';
import { coordinatorIn, isDone } from './algorithm/coordinator.ts';
import { COORDINATOR } from './algorithm/options.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: (press) => `${crash(press)} for=500ms`, title: 'Crash a node 0.5 s' },
    { fault: crash, title: 'Crash one for good' },
  ],
  settings: [
    { option: 'recovery', labels: { restart: 'Restart all nodes', 'carry-on': 'Carry on' } },
    { option: 'checkpointEvery', title: 'Steps per checkpoint' },
    { option: 'checkpointTime', range: { from: 25 * MS, to: 500 * MS, step: 25 * MS } },
  ],
});

/** After the job a crash would cost nothing, so it then hits the first task. */
function crash(press: Press): string {
  if (isDone(coordinatorIn(press.world))) return 'when "receive Order" crash it after=50ms';
  return `crash ${pressedProcess(
    press,
    press.scenario.processes.filter((id) => id !== COORDINATOR),
  )}`;
}
