/** The actions and settings beside the figure of timeouts. */

import { pressedProcess } from '../common/pressed-process.ts';
import { type Controls, MS, type Press, type ProcessId } from '../toolkit.ts';
import * as strings from './strings.ts';

export const controls = (): Controls => ({
  actions: [
    { request: write, title: strings.sendAWrite },
    { request: write, meets: (press) => `drop first Request from ${clientOf(press)}`, title: strings.loseTheRequest },
    { request: write, meets: (press) => `drop first Reply to ${clientOf(press)}`, title: strings.loseTheReply },
  ],
  settings: [
    { option: 'timeout' },
    {
      title: strings.withoutAReply,
      choices: [
        { title: strings.reportUnknown },
        { title: strings.reportFailure, flaws: ['timeout-means-failure'] },
        { title: strings.keepWaiting, flaws: ['wait-for-ever'] },
      ],
    },
    { network: 'delay', range: { from: 5 * MS, to: 300 * MS, step: 5 * MS } },
  ],
});

function write(press: Press): string {
  return `${clientOf(press)} write`;
}

/** Each client has the server of its number. Without a selection, one whose server runs can get a reply. */
function clientOf(press: Press): ProcessId {
  const { processes, clients } = press.scenario;
  const own = clients.find((id) => id === press.selected);
  return own ?? clients[processes.indexOf(pressedProcess(press, processes))] ?? clients[0] ?? '';
}
