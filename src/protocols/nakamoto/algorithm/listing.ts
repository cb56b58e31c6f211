/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { givesUp, publishes } from './miner.ts';
import { isUnspent, switches } from './node.ts';
import { delivers } from './shop.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Each block names the block before it, so blocks form chains. A block’s height is its place in its chain, and the last block is the tip.',
    'Miners find blocks by chance, in proportion to their computing power (proof of work). Most of that power must be honest.',
  ),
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
    'The block with the payment is its first confirmation. Each later block of the shop’s chain adds one.',
    offer(delivers, { leftOut: 'true', mistakes: { 'One block is always enough': 'confirmations >= 1' } }),
  ),
  section(
    'When an attacker finds or gets a block',
    'It has paid the shop, and mines a secret chain in which the same coin goes back to itself: a double spend.',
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
