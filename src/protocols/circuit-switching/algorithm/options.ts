/** The line, and the traffic on it. */

import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

/** The switch never holds more packets, because each step copies its queue. */
export const MAX_BUFFER = 200;

export const options = defineOptions({
  switching: {
    title: 'Switching',
    hint: 'packet: all senders share one queue. circuit: each sender owns an equal share of the slots.',
    fallback: 'packet',
    choices: ['packet', 'circuit'],
  },
  slot: { title: 'Slot', hint: 'The line carries one packet in this time.', fallback: 10 * MS, max: 1000 * MS },
  burst: {
    kind: 'integer',
    title: 'Packets per file',
    hint: 'How many packets a sender has to send in one burst.',
    fallback: 12,
    min: 1,
    max: 100,
  },
  idle: { title: 'Idle time', hint: 'How long a sender is silent between two files.', fallback: [50 * MS, 650 * MS] },
  buffer: {
    kind: 'integer',
    title: 'Buffer',
    hint: 'How many packets the shared queue holds. The switch drops further ones.',
    fallback: 60,
    min: 1,
    max: MAX_BUFFER,
    needs: { option: 'switching', values: ['packet'] },
  },
});

export type LineInput = ProcessInput<OptionsOf<typeof options>>;
