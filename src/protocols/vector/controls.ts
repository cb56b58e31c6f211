/** The actions and settings beside the figure of vector clocks. */

import { stampedActions } from '../common/stamped-actions.ts';
import { type Controls, MS } from '../toolkit.ts';

export const controls = (): Controls => ({
  actions: stampedActions(),
  settings: [
    { count: 'S', title: 'Processes', range: { from: 2, to: 9, step: 1 } },
    { network: 'delay', range: { from: 10 * MS, to: 400 * MS, step: 10 * MS } },
    { flaw: 'no-increment-on-receipt', title: 'Count receive events' },
  ],
});
