/** The actions and settings beside the figure of snapshots. */

import { pressedProcess } from '../common/pressed-process.ts';
import type { Controls, Press } from '../toolkit.ts';

const SNAPSHOT = {
  fault: (press: Press) => `trigger ${pressedProcess(press, press.scenario.processes)} timer=snapshot`,
  title: 'Snapshot',
};

export const controls = (): Controls => ({
  actions: [
    SNAPSHOT,
    { fault: pay, title: 'Pay' },
    { fault: 'delay first Marker by=100ms', title: 'Delay a marker', starts: SNAPSHOT },
  ],
  settings: [
    {
      title: 'Channels',
      choices: [
        { title: 'In order (FIFO)', network: { fifo: true } },
        { title: 'In any order', network: { fifo: false } },
      ],
    },
    { flaw: 'channels-not-recorded', title: 'Record the channels' },
    { option: 'randomPayments' },
  ],
});

/** It takes the channel of the payer's first marker, so it can overtake a delayed one. */
function pay(press: Press): string {
  const { processes } = press.scenario;
  const payer = pressedProcess(press, processes);
  return `trigger ${payer} timer=pay${processes.find((id) => id !== payer)}`;
}
