/** The actions and settings beside the figure of SWIM. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press, ProcessId } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: (press) => `crash ${nodeOf(press)}`, title: 'Crash a node' },
    { fault: (press) => `pause ${nodeOf(press)} for=2s`, title: 'Pause a node for 2 s' },
    { fault: 'drop first Ping', title: 'Lose a ping' },
  ],
  settings: [
    { option: 'suspicionPeriods', title: 'Periods to refute' },
    { flaw: 'no-indirect-ping', title: 'Ask helpers' },
    { count: 'S', title: 'Nodes', range: { from: 3, to: 8, step: 1 } },
  ],
});

/** In the gallery's runs, the first node probes and the last one helps. */
function nodeOf(press: Press): ProcessId {
  const { processes } = press.scenario;
  return pressedProcess(press, processes.toReversed(), processes.slice(-1));
}
