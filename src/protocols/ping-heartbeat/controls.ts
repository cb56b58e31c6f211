/** The actions and settings beside the figure of pings and heartbeats. */

import { pressedNode } from '../common/pressed-process.ts';
import { type Controls, MS } from '../toolkit.ts';
import * as strings from './strings.ts';

export const controls = (): Controls => ({
  actions: [
    { fault: (press) => `crash ${pressedNode(press)}`, title: strings.crashANode },
    { fault: (press) => `pause ${pressedNode(press)} for=500ms`, title: strings.pauseANode },
  ],
  settings: [
    { option: 'timeout', range: { from: 20 * MS, to: 1000 * MS, step: 5 * MS } },
    { option: 'style', labels: { heartbeat: strings.heartbeatStyle, ping: strings.pingStyle } },
    { network: 'loss', range: { from: 0, to: 60, step: 5 } },
  ],
});
