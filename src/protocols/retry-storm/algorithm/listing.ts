/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { dropsNewest, hasRoom } from './port.ts';
import { backsOff, givesUp, nextBackOff } from './sender.ts';

const WAITS = { 'Add instead of doubling': 'min(last + first, cap)', 'Double without a cap': 'max(2 * last, first)' };

export const listing = [
  section('When a sender has a new request', 'It sends it as soon as it has few enough open, and starts a timeout.'),
  section(
    'When the server gets a request',
    offer(hasRoom, { leftOut: 'true', mistakes: { 'Take one too many': 'queued <= capacity' } }),
    'If so, the request joins the queue. The server answers one after the other.',
    offer(dropsNewest, { leftOut: 'false' }),
  ),
  section('When a sender gets a reply', 'The request is done, unless that try has timed out.'),
  section('When a try times out', offer(givesUp, { leftOut: 'false' }), 'Otherwise it retries.'),
  ...onlyWith(
    { option: 'retry', values: ['exponential'] },
    section(
      'With exponential back-off: before a retry',
      offer(backsOff, { leftOut: 'false' }),
      offer(nextBackOff, { leftOut: 'first', mistakes: WAITS }),
      'With jitter, it waits a random time up to that.',
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-back-off',
    title: 'No back-off',
    rule: 'A sender waits longer before each retry, up to a maximum.',
    source: 'Jacobson 1988; Brooker 2015',
    changes: { 'backs-off': 'false' },
    breaks: ['recovers'],
  },
  {
    id: 'no-limit',
    title: 'A queue without limit',
    rule: 'A request that arrives at a full queue is dropped.',
    source: 'Kleppmann 2017, ch. 8, “Network congestion and queueing”',
    changes: { 'has-room': 'true' },
    breaks: ['queue-bounded'],
  },
  {
    id: 'overwrite',
    title: 'Replace the last request',
    rule: 'A request that leaves the queue without a reply is counted as dropped.',
    source: 'Conservation of requests',
    changes: { 'drops-newest': 'false' },
    breaks: ['conservation'],
  },
]);
