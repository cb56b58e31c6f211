/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { causalTurn, fifoTurn, ignoresCopy, relays, senderWaits, totalTurn } from './member.ts';
import { KLEPPMANN } from './options.ts';

export const listing = [
  section(
    'When a member broadcasts',
    'It sends the message to all others. In total order it submits it to the sequencer, which numbers it and sends it to all.',
    offer(senderWaits, { leftOut: 'false' }),
  ),
  section('When a message arrives', offer(ignoresCopy, { leftOut: 'false' }), offer(relays, { leftOut: 'false' })),
  section(
    'When a message may be delivered',
    'Best-effort and reliable: at once. Otherwise it is held back until its turn, which is checked after each delivery.',
    offer(fifoTurn, { leftOut: 'true', mistakes: { 'Deliver any newer message': 'number > last' } }),
    offer(causalTurn, {
      leftOut: 'true',
      mistakes: {
        'Compare only the sums': 'sum(needs) <= sum(delivered)',
        'Demand equal vectors': 'needs = delivered',
      },
    }),
    offer(totalTurn, { leftOut: 'true' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-relay',
    title: 'No relay',
    rule: 'A member that receives a message for the first time sends it on to all others.',
    source: KLEPPMANN,
    changes: { relays: 'false' },
    breaks: ['agreement'],
  },
  {
    id: 'deliver-at-once',
    title: 'Deliver at once',
    rule: 'A member holds a message back until it has delivered all that must come before it.',
    source: KLEPPMANN,
    changes: { 'fifo-turn': 'true', 'causal-turn': 'true', 'total-turn': 'true' },
    breaks: ['fifo-order', 'causal-order', 'total-order'],
  },
  {
    id: 'own-message-first',
    title: 'The sender does not wait',
    rule: 'In total order, even the sender waits for the sequencer’s number.',
    source: KLEPPMANN,
    changes: { 'sender-waits': 'false' },
    breaks: ['total-order'],
  },
  {
    id: 'deliver-every-copy',
    title: 'Deliver every copy',
    rule: 'A member ignores a message that it has received before.',
    source: KLEPPMANN,
    changes: { 'ignores-copy': 'false' },
    breaks: ['delivered-once'],
  },
]);
