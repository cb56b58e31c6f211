/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { causalTurn, fifoTurn, ignoresCopy, ignoresLocalStep, relays, senderWaits, totalTurn } from './member.ts';
import { KLEPPMANN } from './options.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'A member receives a message from the network, and delivers it when it hands it to its application.',
    'Each message carries its sender’s name and the sender’s next number.',
  ),
  section('When a member broadcasts', 'It sends the message to all others, except in total order.'),
  ...onlyWith(
    { option: 'order', values: ['total'] },
    section(
      'Total order: when a member broadcasts',
      'It submits the message to the first member, the sequencer. That gives it the next position, and sends it to all.',
      offer(senderWaits, { leftOut: 'false' }),
    ),
  ),
  section('When a message arrives', offer(ignoresCopy, { leftOut: 'false' }), offer(relays, { leftOut: 'false' })),
  section(
    'When a message may be delivered',
    'Best-effort and reliable: at once. Otherwise it is held back until its turn, which is checked after each delivery.',
  ),
  ...onlyWith(
    { option: 'order', values: ['fifo'] },
    section(
      'When a message waits in FIFO order',
      offer(fifoTurn, { leftOut: 'true', mistakes: { 'Deliver any newer message': 'number > last' } }),
    ),
  ),
  ...onlyWith(
    { option: 'order', values: ['causal'] },
    section(
      'When a message waits in causal order',
      'The message carries a vector: how many messages of each member its sender had delivered.',
      offer(causalTurn, {
        leftOut: 'true',
        mistakes: {
          'Compare only the sums': 'sum(needs) <= sum(delivered)',
          'Demand equal vectors': 'needs = delivered',
        },
      }),
    ),
    section(
      'When a member takes a local step',
      offer(ignoresLocalStep, { mistakes: { 'Count local steps too': 'false' } }),
    ),
  ),
  ...onlyWith(
    { option: 'order', values: ['total'] },
    section('When a message waits in total order', offer(totalTurn, { leftOut: 'true' })),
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
