/** What a scenario can choose: the kind of timestamp, and how often replicas gossip. */
import { defineOptions, MS, type OptionsOf, type ProcessInput, type Scenario } from '../../toolkit.ts';

export const options = defineOptions({
  stamps: {
    title: 'Timestamps',
    hint: 'lamport: one more than the highest seen. hybrid: the naive hybrid clock, which takes the time of day if that is higher. hlc: the hybrid logical clock, a pair of the highest time seen and a counter.',
    fallback: 'lamport',
    choices: ['lamport', 'hybrid', 'hlc'],
  },
  tick: {
    title: 'Clock tick',
    hint: 'The smallest step of the time in a timestamp. The naive hybrid clock runs ahead if writes follow each other faster than this.',
    fallback: 1,
    min: 1,
    max: 1000 * MS,
    needs: { option: 'stamps', values: ['hybrid', 'hlc'] },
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
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
});

export type LwwInput = ProcessInput<OptionsOf<typeof options>>;

/** The µs in one unit of a timestamp's time. */
export function tickOf({
  stamps = options.stamps.fallback,
  tick = options.tick.fallback,
}: Scenario['options']): number {
  return stamps === 'lamport' ? 1 : Number(tick);
}
