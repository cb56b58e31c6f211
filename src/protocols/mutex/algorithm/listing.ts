/** The four algorithms as the page lists them, their usual mistakes, and for each a flaw that lets two nodes in. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { grants } from './central.ts';
import { inOrder } from './lamport.ts';
import { OUR_RULE } from './options.ts';
import { newClock } from './ricart-agrawala.ts';
import { goesFirst, hasReplies, keepsQueue, oneToken } from './state.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'At most one node at a time may be in the critical section. A node enters it, works and leaves.',
    'The algorithms assume that no message is lost and no node crashes.',
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['central'] },
    section(
      'Central: when the coordinator gets a request',
      offer(grants, { leftOut: 'true' }),
      'It queues the request until its node leaves and sends a release. Then it grants the next one.',
    ),
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['token-ring'] },
    section(
      'Token ring: when the token arrives',
      'There is one token. A node that waits for it enters once. Then it passes the token to the next node on the ring.',
    ),
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['lamport', 'ricart-agrawala'] },
    section(
      'Lamport, Ricart-Agrawala: when a node wants to enter',
      'It stamps a request with its clock plus 1, and sends it to all others.',
      offer(goesFirst, { mistakes: { 'Compare only the nodes': 'rank < otherRank' } }),
      offer(hasReplies, { mistakes: { 'A majority is enough': 'replies >= others / 2' }, guards: ['mayEnter'] }),
    ),
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['lamport'] },
    section(
      'Lamport: when a message arrives',
      offer(inOrder, { leftOut: 'false' }),
      'It moves its clock, a counter, past the clock in the message.',
      'A node queues each request by its timestamp, also its own, and replies to those of others. Only the first in the queue may enter.',
      'A node that leaves sends a release to all, which removes its request.',
    ),
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['ricart-agrawala'] },
    section(
      'Ricart-Agrawala: when a request arrives',
      offer(newClock, { leftOut: 'clock' }),
      'If its own request goes first, the node defers its reply until it leaves. Otherwise it replies at once.',
    ),
  ),
  section('When a node crashes', offer(keepsQueue, { leftOut: 'false' }), offer(oneToken, { leftOut: 'false' })),
];

export const flaws = defineFlaws([
  {
    id: 'no-tie-break',
    title: 'No tie-break',
    rule: 'Lamport, Ricart-Agrawala: with equal timestamps, the lower node goes first.',
    source: 'Lamport 1978; Ricart, Agrawala 1981',
    changes: { 'goes-first': 'stamp < otherStamp' },
    breaks: ['one-inside'],
  },
  {
    id: 'no-fifo',
    title: 'Messages in any order',
    rule: 'Lamport: messages from one sender are handled in order (FIFO).',
    source: 'Lamport 1978',
    changes: { 'in-order': 'false' },
    breaks: ['one-inside'],
  },
  {
    id: 'forget-queue',
    title: 'Queue in memory only',
    rule: 'Central, Lamport: the queue of requests is on stable storage.',
    source: OUR_RULE,
    changes: { 'keeps-queue': 'false' },
    breaks: ['one-inside'],
  },
  {
    id: 'second-token',
    title: 'A new token after a restart',
    rule: 'Token ring: the token is made only once, when the system starts.',
    source: OUR_RULE,
    changes: { 'one-token': 'false' },
    breaks: ['one-inside'],
  },
]);
