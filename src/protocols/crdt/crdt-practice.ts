/** Practice questions on CRDTs. */
import { decision, type PracticeSetting, type QuestionKind } from '../toolkit.ts';
import { mayApply } from './algorithm/replica.ts';
import { mergedCounts } from './algorithm/types/counter.ts';

function counting(replication: string): PracticeSetting {
  const counts = [1, 2, 3].map((client) => `@${client}0ms..400ms every=${client + 6}0ms C${client} increment`);
  const setup = `crdt processes=3 clients=3 duration=480ms\nnetwork delay=5..70ms\nset replication=${replication}`;
  return { text: [setup, ...counts].join('\n') };
}

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'counter',
    title: 'Merging counters',
    settings: [counting('state')],
    rules: [mergedCounts],
    asks: (replica) => `Which counts does ${replica} have after the merge?`,
    takes: 'list',
    why: 'Only its owner raises a count, so the larger of two is the newer, and includes the other.',
  }),
  decision({
    id: 'apply',
    title: 'Causal delivery',
    settings: [counting('operations')],
    rules: [mayApply],
    asks: (replica) => `A new operation arrives. Does ${replica} apply it now?`,
    why: 'An operation must come after all that its origin had applied. Concurrent operations may come in any order.',
  }),
];
