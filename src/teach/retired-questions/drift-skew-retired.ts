import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { errorOf } from '../../protocols/drift-skew/algorithm/process.ts';

const settings = [2, 5, 12].map((accuracy) => ({
  text: `drift-skew processes=2 duration=2s\nset accuracy=${accuracy}ms bound=200000\nset S1 interval=400ms`,
}));

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'error',
    title: 'The error of a reading',
    settings,
    rules: [errorOf],
    takes: 'time',
    asks: (server) => `Which error must ${server} allow for, in each direction?`,
    why: 'The clock may have been set wrong and then have drifted in the same direction, so the two add up.',
  }),
];
