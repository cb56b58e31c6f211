/** What a scenario can choose: the kind of timestamp, and how often replicas gossip. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../../core/sim/define.ts';

export const options = defineOptions({
  stamps: {
    title: 'Timestamps',
    hint: 'lamport: one more than the highest seen. hybrid: the time of day, if that is higher.',
    fallback: 'lamport',
    choices: ['lamport', 'hybrid'],
  },
  gossip: {
    title: 'Gossip interval',
    hint: 'How often a replica sends all its data to another replica.',
    fallback: 100 * MS,
    min: 5 * MS,
    perProcess: true,
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for an answer before it gives up.',
    fallback: 500 * MS,
    formerly: 'patience',
  },
});

export type LwwInput = ProcessInput<OptionsOf<typeof options>>;
