/** Practice questions on membership by majority. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { declaresDead } from '../../protocols/quorum-membership/algorithm/state.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'declare',
    title: 'Counting votes',
    settings: [3, 4, 5].map((nodes) => ({ text: `quorum-membership processes=${nodes} duration=700ms\n@0s crash S1` })),
    rules: [declaresDead],
    asks: (node) => `Does ${node} declare the accused node dead?`,
    why: 'It takes more than half of all nodes. With only half, two sides could declare each other dead.',
  }),
];
