/** Practice: a compensation whose message may come twice. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { mayRefund } from '../../protocols/saga/algorithm/transactions.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'refund',
    title: 'Compensating once',
    settings: [{ text: 'saga duration=800ms\nnetwork delay=5..30ms duplicate=40%\n@10ms C1 order item=lamp' }],
    rules: [mayRefund],
    asks: (service) => `The message “no stock” arrives. Does ${service} refund the order?`,
    why: {
      yes: 'The charge has committed and cannot be rolled back, so a compensation must undo it.',
      no: 'A message can arrive twice, but a compensation must take effect only once.',
    },
  }),
];
