import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'The time between two items of a sender.',
    fallback: 30 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.toSpliced(1, 1),
  },
});

export type LinkInput = ProcessInput<OptionsOf<typeof options>>;
