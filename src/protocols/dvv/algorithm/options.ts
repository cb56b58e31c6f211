/** What a scenario can choose: the encodings that run side by side, and how often replicas gossip. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  stamps: {
    title: 'Encodings',
    hint: 'all: dotted version vectors and two kinds of plain version vectors side by side. answering: only the one that answers clients.',
    fallback: 'all',
    choices: ['all', 'answering'],
  },
  gossip: {
    title: 'Gossip interval',
    hint: 'How long a replica waits before it sends its data to another replica.',
    fallback: [100 * MS, 200 * MS],
    min: 10 * MS,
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

export type DvvInput = ProcessInput<OptionsOf<typeof options>>;
