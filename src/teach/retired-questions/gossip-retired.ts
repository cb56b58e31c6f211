/** Practice questions on gossip. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { stops } from '../../protocols/gossip/algorithm/node.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'stop',
    title: 'Ending the gossip',
    settings: [0, 2, 3, 4].map((limit) => ({ text: `gossip processes=4 duration=600ms\nset stopAfter=${limit}` })),
    note: 'The nodes use blind rumor mongering with a counter.',
    rules: [stops],
    asks: (node) => `A round begins. Does ${node} stop pushing the rumor?`,
    why: 'A blind node counts only its own rounds. What it hears from others plays no part.',
  }),
];
