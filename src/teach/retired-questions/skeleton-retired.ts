/** Only for released links. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { pongCounts } from '../../protocols/skeleton/algorithm/pinger.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'pong',
    title: 'Counting a pong',
    settings: [{ text: 'skeleton duration=1s\nnetwork delay=10..90ms' }],
    rules: [pongCounts],
    asks: (node) => `Does this pong end the round of ${node}?`,
    why: 'A pong of an earlier round does not show that the last ping has arrived.',
  }),
];
