import { defineOptions, MS } from '../../toolkit.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'The time between two requests to add one.',
    fallback: 50 * MS,
  },
});
