/** The actions beside the figures of Lamport clocks and vector clocks. */
import * as strings from '#strings/common-logical-clocks.ts';
import type { ControlAction, Press } from '../toolkit.ts';
import { pressedProcess } from './pressed-process.ts';

export const stampedActions = (): readonly ControlAction[] => [
  {
    fault: (press) => `trigger ${pressedProcess(press, press.scenario.processes)} timer=local`,
    title: strings.localStep,
  },
  { fault: (press) => sendToNeighbor(press, 1), title: strings.sendToNext },
  { fault: (press) => sendToNeighbor(press, -1), title: strings.sendToPrevious },
];

/** The processes form a ring. */
function sendToNeighbor(press: Press, direction: 1 | -1): string {
  const { processes } = press.scenario;
  const sender = pressedProcess(press, processes);
  return `trigger ${sender} timer=to${processes.at((processes.indexOf(sender) + direction) % processes.length)}`;
}
