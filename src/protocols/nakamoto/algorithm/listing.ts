/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { givesUp, publishes } from './miner.ts';
import { isUnspent, switches } from './node.ts';
import { delivers } from './shop.ts';

export const listing = [
  section(
    'When a miner finds a block',
    'It adds the block, with all pending payments, to its chain and broadcasts it.',
  ),
  section(
    'When a node gets a block',
    'If it lacks the block before, it asks for that chain.',
    offer(isUnspent, { leftOut: 'true' }),
    'It follows a block that extends its own chain, and passes it on.',
    offer(switches, { mistakes: { 'Switch on a tie': 'height >= myHeight', 'Follow the latest block': 'true' } }),
  ),
  section(
    'When the shop gets a block or a payment',
    offer(delivers, { leftOut: 'true', mistakes: { 'Do not count the payment’s block': 'confirmations > wanted' } }),
  ),
  section(
    'When an attacker finds or gets a block',
    offer(publishes, { mistakes: { 'Publish as soon as it leads': 'secret > myHeight' }, guards: ['canWin'] }),
    offer(givesUp, { leftOut: 'false', guards: ['isFarBehind'] }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-validation',
    title: 'Payments are not checked',
    rule: 'A node accepts a block only if its coins are not already spent in that chain.',
    source: 'Nakamoto 2008, §5, step 5',
    changes: { unspent: 'true' },
    breaks: ['valid-chain'],
  },
  {
    id: 'never-switch',
    title: 'Never switch branches',
    rule: 'A node switches to another branch when that becomes longer.',
    source: 'Nakamoto 2008, §5',
    changes: { switches: 'false' },
    breaks: ['longest-known', 'catches-up'],
  },
]);
