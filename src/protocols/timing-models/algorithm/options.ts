import { defineOptions, MS, type Scenario } from '../../toolkit.ts';

export const options = defineOptions({
  interval: {
    title: 'Interval',
    hint: 'How long S1 waits after a reply before it sends the next request.',
    fallback: 50 * MS,
  },
  realTime: {
    title: 'Hard real time',
    hint: 'Each request has a deadline. S2 also runs background jobs, and collects their garbage in bounded pauses.',
    fallback: false,
  },
});

export function hasCollector(scenario: Scenario): boolean {
  return scenario.options.realTime === true;
}
