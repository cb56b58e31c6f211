/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { newIncarnation, updateWins } from './list.ts';
import { helperCount, suspicionExpires } from './member.ts';
import { SOURCE } from './options.ts';

export const listing = [
  section(
    'When a period begins',
    offer(suspicionExpires, { leftOut: 'false', mistakes: { 'Remove a suspect at once': 'true' } }),
    'If the last probe has no ack, the node suspects its target. It then pings the next target.',
  ),
  section('When a ping times out', helperCount, 'Each helper pings the target, and passes its ack on.'),
  section(
    'When a message brings an update about another node',
    offer(updateWins, { mistakes: { 'Compare only the incarnations': "news = 'dead' or incarnation > known" } }),
    'If so, the update travels on the node’s next messages. A removal is final.',
  ),
  section(
    'When a node hears that it is suspected',
    offer(newIncarnation, { mistakes: { 'Keep the incarnation number': 'incarnation' } }),
    'A node that hears of its own removal leaves the group.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-indirect-ping',
    title: 'No indirect ping',
    rule: 'Before it suspects a silent node, a node asks helpers to ping it.',
    source: `${SOURCE}, §3.1`,
    changes: { helpers: '0' },
    breaks: ['second-path'],
  },
  {
    id: 'ignore-incarnations',
    title: 'Ignore incarnation numbers',
    rule: 'News with a lower incarnation number is old, and is ignored.',
    source: `${SOURCE}, §4.2`,
    changes: { 'update-wins': 'incarnation != known or news != status' },
    breaks: ['refutation-stands'],
  },
]);
