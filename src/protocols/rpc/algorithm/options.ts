/** The options of a call. */

import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { isBroker, serverOf } from './cast.ts';

export const options = defineOptions({
  style: {
    title: 'Style',
    hint: 'Synchronous: a client waits for each reply before it sends the next request. Asynchronous: it does not wait.',
    fallback: 'synchronous',
    choices: ['synchronous', 'asynchronous'],
  },
  timeout: {
    title: 'Timeout',
    hint: 'A request, or a delivery of the broker, is sent again after this time without a reply.',
    perProcess: true,
    fallback: 150 * MS,
    usedBy: ({ processes, clients }) => [...processes.filter(isBroker), ...clients],
  },
  work: {
    title: 'Work',
    hint: 'How long the server needs for a payment: a random time from this range.',
    perProcess: true,
    fallback: [20 * MS, 40 * MS],
    min: 0,
    usedBy: ({ processes }) => [serverOf(processes)],
  },
});

export type RpcInput = ProcessInput<OptionsOf<typeof options>>;
