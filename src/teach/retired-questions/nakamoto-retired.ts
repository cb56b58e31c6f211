/** Practice questions. Blocks come faster than they spread, so that forks are frequent. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { switches } from '../../protocols/nakamoto/algorithm/node.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'switch',
    title: 'Choosing a branch',
    settings: [{ text: 'nakamoto duration=2s\nnetwork delay=100..300ms\nset blockInterval=200ms' }],
    rules: [switches],
    asks: (node) => `A valid block of another branch arrives. Does ${node} switch to it?`,
    why: 'The longest chain has the most work in it. Of two equally long ones, the first stays.',
  }),
];
