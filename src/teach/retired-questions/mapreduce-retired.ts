/** Practice questions. A setting is a short scenario in which each answer is frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { hasAllInput } from '../../protocols/mapreduce/algorithm/worker.ts';

const job = (input: string) => ({ text: `mapreduce duration=500ms\nnetwork delay=5..15ms\nset input="${input}"` });

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'shuffle',
    title: 'Starting to reduce',
    settings: ['fox | cat', 'fox | cat | dog', 'fox | cat | dog | fox'].map(job),
    on: 'Region',
    rules: [hasAllInput],
    asks: (worker) => `Does ${worker} begin to add up its pairs now?`,
    why: 'Any map may have seen a word, so a sum is right only with the output of every map.',
  }),
];
