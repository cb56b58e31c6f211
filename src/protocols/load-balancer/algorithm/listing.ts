/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { halfOpens, isFailure } from './balancer.ts';
import { hasEnoughResults, mayProbe, opens } from './breaker.ts';
import { isDrained, mayDrain } from './drain.ts';
import { warns } from './heap.ts';
import { leaderNumber } from './leaders.ts';
import { COLLECTS, HAS_LEADERS } from './options.ts';
import { panics } from './policy.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'The balancer keeps a circuit breaker for each server, which stops requests to a failing one. Its window holds the latest results.',
    'A breaker is closed (normal), open (the server is left out) or half-open. Half-open, it allows a few trial requests: probes.',
    'The policy picks a server: round-robin each in turn, random any, and least-requests the one with the fewest unanswered requests.',
    'Two-choices picks the less busy of two random servers. With two-draws, these may be the same server.',
  ),
  section(
    'When the balancer gets a request',
    'A closed breaker lets it through, and an open one does not.',
    offer(mayProbe, { leftOut: 'true', mistakes: { 'Allow only one probe': 'probes < 1' } }),
    offer(panics, { leftOut: 'false' }),
    'The policy chooses among the servers that are left. If there is none, the request fails.',
  ),
  section(
    'When a request gets its reply, or times out',
    offer(isFailure, { mistakes: { 'Count only errors': "result = 'error'" } }),
    offer(hasEnoughResults, { leftOut: 'true' }),
    offer(opens, {
      leftOut: 'false',
      mistakes: {
        'Open at the first failure': 'failures >= 1',
        'Open only above the threshold': 'failures > results * threshold / 100',
      },
    }),
    'If so, the breaker opens. Otherwise a half-open breaker closes.',
  ),
  section('When a breaker has opened', offer(halfOpens, { leftOut: 'false' })),
  ...onlyWith(
    HAS_LEADERS,
    section(
      'When a request needs the leader of its partition',
      offer(leaderNumber, { mistakes: { 'One server leads all partitions': '1' } }),
      'No other server can take the request. If the leader’s breaker stops it, it fails.',
    ),
  ),
  ...onlyWith(
    COLLECTS,
    section('When a server’s heap is full', 'The server stops to collect its garbage: a GC pause. Its requests wait.'),
  ),
  ...onlyWith(
    { option: 'gc', values: ['drained'] },
    section('When a request has left garbage in the heap', offer(warns, { leftOut: 'false' })),
    section(
      'When a server warns of a GC pause',
      offer(mayDrain, { leftOut: 'true' }),
      'If so, the balancer drains this one: it gets only requests that no other server can take.',
      offer(isDrained, { leftOut: 'true' }),
      'The drain ends when the server reports the end of its pause, or after a timeout.',
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'ignore-errors',
    title: 'Count only timeouts',
    rule: 'A breaker counts an error reply as a failure.',
    source: 'Resilience4j, CircuitBreakerMetrics',
    changes: { 'is-failure': "result = 'timeout'" },
    breaks: ['failing-is-ejected'],
  },
  {
    id: 'unlimited-probes',
    title: 'No limit on probes',
    rule: 'A half-open breaker lets only a few requests through.',
    source: 'Resilience4j, HalfOpenState',
    changes: { 'may-probe': 'true' },
    breaks: ['only-probes'],
  },
  {
    id: 'never-half-open',
    title: 'Never probe',
    rule: 'An open breaker becomes half-open after a wait.',
    source: 'Resilience4j, OpenState',
    changes: { 'half-opens': 'false' },
    breaks: ['another-chance'],
  },
]);
