import { defineOptions, MS } from '../../../core/sim/define.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'How long S1 waits after a reply before it sends the next request.',
    fallback: 50 * MS,
  },
});
