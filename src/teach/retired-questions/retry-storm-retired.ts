import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { nextBackOff } from '../../protocols/retry-storm/algorithm/sender.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'back-off',
    title: 'Exponential back-off',
    settings: ['20..100ms', '30..200ms', '50..300ms'].map((range) => ({
      text: `retry-storm processes=2 duration=1500ms\nset backOff=${range} jitter=false timeout=40ms limit=2\n@0s crash port`,
    })),
    note: 'The sender uses exponential back-off without jitter.',
    rules: [nextBackOff],
    takes: 'time',
    asks: (sender) => `A try of ${sender} times out. How long does it wait before the next one?`,
    why: 'Doubling lowers the load quickly. The cap lets the sender notice soon when the server has recovered.',
  }),
];
