/** What a scenario can set: `set S1 interval=50ms`. Times are µs. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'How long a process rests after an answer, and how long it waits for one.',
    fallback: 100 * MS,
    perProcess: true,
  },
});

export type PingInput = ProcessInput<OptionsOf<typeof options>>;
