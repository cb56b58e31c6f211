/** The actions and settings beside the figure of PBFT. */
import type { Controls, Press, ProcessId } from '../../core/sim/define.ts';
import { pressedProcess } from '../common/pressed-process.ts';

export const controls = (): Controls => ({
  actions: [
    { request: 'write' },
    { fault: (press) => corrupt(press.scenario.processes[0], 'equivocate'), title: 'Make the primary lie', lies: true },
    { fault: corruptBackup, title: 'Make a backup lie', lies: true },
  ],
  settings: [
    { count: 'S', title: 'Replicas', range: { from: 4, to: 7, step: 1 } },
    { flaw: 'small-quorums', title: 'Quorums of 2f + 1' },
  ],
});

/** From the start, since a liar shows only while there is something to vote on. */
function corrupt(replica: ProcessId | undefined, behaviour: string): string {
  return `@0s corrupt ${replica} behaviour=${behaviour}`;
}

/** Each press takes another backup, so that the liars can outnumber f. */
function corruptBackup(press: Press): string {
  const { processes, faults } = press.scenario;
  const liars = faults.flatMap((fault) => (fault.kind === 'corrupt' ? fault.process : []));
  return corrupt(pressedProcess(press, processes.slice(1).toReversed(), liars), 'lie-to-all');
}
