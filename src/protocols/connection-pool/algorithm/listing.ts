/** The algorithm as the page lists it, its usual mistakes, and its flaw. */

import { defineFlaws, offer, section } from '../../toolkit.ts';
import { keepsOpen, reuses, timeWaitLength } from './client.ts';

export const listing = [
  section(
    'When the client has a request',
    offer(reuses, { leftOut: 'false' }),
    'Otherwise it opens a connection on a free socket. If no socket is free, the request fails.',
  ),
  section(
    'When a request is answered, or times out',
    offer(keepsOpen, { mistakes: { 'Close every connection': 'false' } }),
    'If so, the connection stays open in the pool. Otherwise the client closes it.',
  ),
  section('When a connection is closed', timeWaitLength, 'It discards late segments meanwhile. Then it is free again.'),
];

export const flaws = defineFlaws([
  {
    id: 'reuse-after-timeout',
    title: 'Reuse after a timeout',
    rule: 'A connection returns to the pool only after its response has been read.',
    source: 'RFC 9112 §9.3',
    changes: { 'keeps-open': 'idle < pool' },
    breaks: ['own-response'],
  },
]);
