/** Practice questions on the marker rules. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { isInTransit } from '../../protocols/snapshot/algorithm/account.ts';

const BANK = 'snapshot processes=4 duration=800ms\nnetwork delay=10..200ms fifo=true';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'in-transit',
    title: 'Recording a channel',
    settings: [{ text: `${BANK}\n@200ms trigger S1 timer=snapshot` }],
    rules: [isInTransit],
    asks: (account) => `${account} has recorded its balance, and a payment arrives. Does it record the payment?`,
    why: 'A payment ahead of its channel’s marker left before its sender recorded, so it is in no recorded balance.',
  }),
];
