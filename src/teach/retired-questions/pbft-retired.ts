import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { hasEnoughReplies } from '../../protocols/pbft/algorithm/client.ts';
import { settings } from '../../protocols/pbft/pbft-practice.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'reply',
    title: 'Accepting a result',
    settings,
    rules: [hasEnoughReplies],
    asks: (client) => `Does ${client} accept the result now?`,
    why: 'All liars could send the same false result. One more reply shows that a loyal replica agrees.',
  }),
];

export const releasedOrder = ['quorum', 'reply'];
