/** The actions and settings beside the figure of accidental corruption. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press, ProcessId } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    {
      fault: (press) => `corrupt ${serverOf(press)} behaviour=flip-bit`,
      lies: true,
      title: 'Flip a bit in each answer',
    },
    { fault: (press) => `corrupt ${serverOf(press)} behaviour=flip-two-bits`, lies: true, title: 'Flip two bits' },
    { fault: (press) => `skew ${serverOf(press)} by=500ms`, title: 'Set a clock 0.5 s ahead' },
  ],
  settings: [
    { option: 'code', labels: { checksum: 'Checksum', hamming: 'Hamming code' } },
    { flaw: 'trust-the-first-server', title: 'Need a majority' },
  ],
});

/** Each press takes another server, so that a few presses leave the right ones without a majority. */
function serverOf(press: Press): ProcessId {
  const { processes, faults } = press.scenario;
  const faulty = faults.flatMap((fault) => ('process' in fault ? [fault.process] : []));
  return pressedProcess(press, processes.slice(1), faulty);
}
