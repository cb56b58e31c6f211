/** The algorithm as the page lists it, its usual mistakes, and its flaws. */

import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { BYTES, dropsDuplicate, mayUse } from './receive-buffer.ts';
import { mayRespond } from './responses.ts';
import { isLost, resends, streamOf } from './server.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'A page needs several resources, such as images. The server sends each in packets.',
    'Here a stream is a sequence of packets that the browser must use in order. Streams do not wait for each other’s packets.',
    'One missing packet holds up all later ones of its stream: head-of-line blocking.',
  ),
  section(
    'When a browser needs resources',
    'With HTTP/1.1 it asks for one at a time on each connection, unless it pipelines. With HTTP/2 and HTTP/3 it asks for all on one.',
  ),
  section(
    'When the server gets a request',
    offer(streamOf, { mistakes: { 'One stream for each connection': 'connection' } }),
    'It sends the packets of all resources in turn, and numbers them within each stream.',
  ),
  section(
    'When a browser gets a packet',
    'It acknowledges the packet.',
    offer(dropsDuplicate, { leftOut: 'false' }),
    offer(mayUse, { leftOut: 'true' }),
    'If so, it uses the packet and those that waited for it. Otherwise it holds the packet back.',
  ),
  section(
    'When the server gets an acknowledgement, or times out',
    offer(isLost, { leftOut: 'false', mistakes: { 'Allow no reordering': 'later >= 1' } }),
    'A packet also counts as lost after the timeout.',
    offer(resends, { leftOut: 'false' }),
  ),
  ...onlyWith(
    { option: 'pipelining', values: [true] },
    section(
      'When the response to a pipelined request is ready',
      offer(mayRespond, { leftOut: 'true' }),
      'If so, the server sends it. Otherwise it waits, because the browser matches responses to requests by their order.',
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'deliver-out-of-order',
    title: 'Deliver out of order',
    rule: 'A packet behind a missing one is held back until the missing one arrives.',
    source: BYTES,
    changes: { 'may-use': 'true' },
    breaks: ['in-order'],
  },
  {
    id: 'no-de-duplication',
    title: 'Count duplicates',
    rule: 'A packet that arrived before is dropped.',
    source: BYTES,
    changes: { 'drops-duplicate': 'false' },
    breaks: ['whole', 'in-order'],
  },
  {
    id: 'no-retransmission',
    title: 'No retransmission',
    rule: 'A lost packet is sent again.',
    source: 'RFC 9293 §3.8.1; RFC 9002 §6',
    changes: { resends: 'false' },
    breaks: ['page-loads'],
  },
]);
