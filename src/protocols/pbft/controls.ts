/** The actions and settings beside the figure of PBFT. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press } from '../toolkit.ts';

/** A liar shows only while there is something to vote on. */
const WRITE = { request: 'write' };

export const controls = (): Controls => ({
  actions: [
    WRITE,
    { fault: 'corrupt primary behaviour=equivocate', title: 'Make the primary lie', lies: true, starts: WRITE },
    { fault: corruptBackup, title: 'Make a backup lie', lies: true, starts: WRITE },
  ],
  settings: [
    { count: 'S', title: 'Replicas', range: { from: 4, to: 7, step: 1 } },
    { flaw: 'small-quorums', title: 'Quorums of 2f + 1' },
  ],
});

/** Each press takes another backup, so that the liars can outnumber f. */
function corruptBackup(press: Press): string {
  const { processes, faults } = press.scenario;
  const liars = faults.flatMap((fault) => (fault.kind === 'corrupt' ? fault.process : []));
  const backups = processes.filter((id) => id !== press.withRole('primary')[0]).toReversed();
  return `corrupt ${pressedProcess(press, backups, liars)} behaviour=lie-to-all`;
}
