/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { newerWins, newIncarnation, tellsRemoved, updateWins } from './list.ts';
import { helperCount, suspicionExpires } from './member.ts';
import { SOURCE } from './options.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Each node lists every member as alive, suspect or dead (removed). Updates to the list travel on pings and acks.',
    'Each entry has an incarnation: a version number that only that member itself raises, to refute a suspicion.',
    'In each period a node probes one target: it sends a ping, and waits for an ack.',
    'With round-robin, it takes the other members in a random order, then shuffles again. With random targets, it draws anew in each period.',
  ),
  section(
    'When a period begins',
    offer(suspicionExpires, { leftOut: 'false', mistakes: { 'Remove a suspect at once': 'true' } }),
    'If the last probe has no ack, the node suspects its target. It then pings the next target.',
  ),
  section('When a ping times out', helperCount, 'Each helper pings the target, and passes its ack on.'),
  section(
    'When a message brings an update about another node',
    offer(updateWins, { mistakes: { 'Compare only the incarnations': "news = 'dead' or incarnation > known" } }),
    'If so, the update travels on the node’s next messages. Without rejoining, a removal is final.',
  ),
  section(
    'When a node hears that it is suspected',
    offer(newIncarnation, { mistakes: { 'Keep the incarnation number': 'incarnation' } }),
    'Without rejoining, a node that hears of its own removal leaves the group.',
  ),
  ...onlyWith(
    { option: 'rejoin', values: [true] },
    section('When a node restarts', 'It raises its incarnation number by one, and announces that it is alive.'),
    section(
      'When an update or the list says that another node is dead',
      'This comparison takes the place of the usual one.',
      offer(newerWins, { mistakes: { 'Let a removal always win': "status != 'dead'" } }),
    ),
    section(
      'When a node sends a message to a removed node',
      offer(tellsRemoved, { leftOut: 'false' }),
      'A node that hears of its own removal refutes it like a suspicion.',
    ),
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
