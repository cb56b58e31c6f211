import { defineOptions, MS } from '../../../core/sim/define.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'The time between two requests to add one.',
    fallback: 50 * MS,
  },
});
