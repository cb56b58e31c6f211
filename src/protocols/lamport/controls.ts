/** The actions and settings beside the figure of the Lamport clock. */

import { stampedActions } from '../common/stamped-actions.ts';
import { type Controls, MS } from '../toolkit.ts';
import * as strings from './strings.ts';

export const controls = (): Controls => ({
  actions: stampedActions(),
  settings: [
    { flaw: 'no-merge-on-receipt', title: strings.takeTheLarger },
    { network: 'delay', range: { from: 10 * MS, to: 400 * MS, step: 10 * MS } },
    { option: 'chatter' },
  ],
});
