/** Practice questions on last write wins. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { laterWins } from '../../protocols/lww/algorithm/replica.ts';

const WRITERS = ['C1', 'C2', 'C3'].map((client) => `@0s..500ms every=100ms ${client} write x`).join('\n');

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'winner',
    title: 'Choosing the last write',
    settings: [{ text: `lww clients=3 duration=700ms\nnetwork delay=5..70ms\nset gossip=1s\n${WRITERS}` }],
    on: 'Spread',
    rules: [laterWins],
    asks: (replica) => `Does ${replica} replace the stored write by the arriving one?`,
    why: 'All replicas must choose the same write, in whatever order the two arrive.',
  }),
];
