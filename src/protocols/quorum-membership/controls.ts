/** The actions and settings beside the figure of quorum membership. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press, type ProcessId } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: (press) => `pause ${nodeOf(press)} for=1s`, title: 'Pause a node for 1 s' },
    { fault: (press) => `crash ${nodeOf(press)}`, title: 'Crash a node' },
    { fault: cutLink, title: 'Cut one link for 1 s' },
  ],
  settings: [
    { option: 'timeout', range: { from: 200 * MS, to: 2000 * MS, step: 100 * MS } },
    { flaw: 'declare-alone', title: 'A majority must vote' },
    { flaw: 'trust-yourself', title: 'Obey the majority' },
  ],
});

function nodeOf(press: Press): ProcessId {
  return pressedProcess(press, press.scenario.processes);
}

function cutLink(press: Press): string {
  const node = nodeOf(press);
  return `cut ${node}->${press.scenario.processes.find((id) => id !== node)} for=1s`;
}
