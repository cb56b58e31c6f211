/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { onlySuccessor, ownsKey, precedesKey } from './lookup.ts';
import { closerPredecessor, closerSuccessor } from './maintenance.ts';
import { STOICA } from './options.ts';
import { listLength } from './state.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Nodes and keys have positions on a ring, from 0 to 2^m − 1. A key’s owner is the first node at or after it, clockwise.',
    'A node’s successor is the next node clockwise, and its predecessor is the one before it.',
    'A node n also keeps m shortcuts, its fingers. Finger i is the owner of position n + 2^(i − 1), so finger 1 is the successor.',
    'Right successors make a lookup correct. Right fingers make it fast: each hop at least halves the distance to the last node before the key.',
  ),
  section(
    'When a node gets a lookup',
    offer(onlySuccessor, { leftOut: 'false' }),
    offer(ownsKey, {
      mistakes: {
        'Forget that the ring wraps around': 'me < key and key <= node',
        'Compare only with the key': 'key <= node',
      },
    }),
    offer(precedesKey, { mistakes: { 'Forget that the ring wraps around': 'me < node and node < key' } }),
  ),
  section(
    'When a node joins',
    'It asks any node to look up its own position. The node that answers becomes its predecessor, and it copies that node’s successors.',
    'The others learn of it when they stabilize.',
  ),
  section(
    'When a node stabilizes: its regular check of the ring',
    'It looks up one finger again, and asks its successor for its predecessor and its successors.',
    offer(listLength, { leftOut: '1' }),
    offer(closerSuccessor, {
      leftOut: 'false',
      mistakes: { 'Forget that the ring wraps around': 'me < node and node < successor' },
    }),
  ),
  section(
    'When a node is notified',
    'The sender says that it may be this node’s predecessor.',
    offer(closerPredecessor, { leftOut: 'false', mistakes: { 'Take every node that notifies': 'true' } }),
    'Any other node becomes the predecessor only if the present one does not answer a ping.',
  ),
  section(
    'When a node does not answer',
    'It is taken for dead, and dropped from the successors and fingers. The next best node is asked instead.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-successor-list',
    title: 'No successor list',
    rule: 'A node knows several successors, so that it can skip those that fail.',
    source: `${STOICA}, §IV-E`,
    changes: { 'list-length': '1' },
    breaks: ['one-ring', 'ring-heals'],
  },
  {
    id: 'trust-fingers',
    title: 'A finger is taken for the owner',
    rule: 'Only the node just before a key names its owner.',
    source: `${STOICA}, §IV-D`,
    changes: { 'only-successor': 'false' },
    breaks: ['right-owner'],
  },
]);
