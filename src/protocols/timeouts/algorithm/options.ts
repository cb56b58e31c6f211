/** The options of client and server. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  timeout: {
    title: 'Timeout',
    hint: 'How long a client waits for a reply before it gives up and suspects the server.',
    fallback: 300 * MS,
    dial: { from: 10 * MS, to: 1000 * MS, step: 10 * MS },
  },
  work: {
    title: 'Work',
    hint: 'How long the server needs for a request: a random time from this range.',
    perProcess: true,
    fallback: [5 * MS, 20 * MS],
    min: 0,
  },
});

export type TimeoutInput = ProcessInput<OptionsOf<typeof options>>;
