import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'How long S1 rests between two rounds.',
    fallback: 100 * MS,
  },
  timeout: {
    title: 'Timeout',
    hint: 'How long S1 waits for answers in each round.',
    fallback: 60 * MS,
  },
  plausible: {
    title: 'Plausible range',
    hint: 'S1 rejects a time that is further than this from its own clock.',
    fallback: 10_000 * MS,
  },
  code: {
    title: 'Code',
    hint: 'A checksum only reveals damage. The check bits of a Hamming code can also correct one flipped bit in a block.',
    fallback: 'checksum',
    choices: ['checksum', 'hamming'],
  },
});

export type TimeInput = ProcessInput<OptionsOf<typeof options>>;
