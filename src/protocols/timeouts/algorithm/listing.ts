/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { givesUp, replyCounts, reportedOutcome } from './client.ts';

export const listing = [
  section('When a client has a request', 'It numbers the request, sends it, and starts its timeout.'),
  section('When the server gets a request', 'It executes the request, and then replies with the same number.'),
  section(
    'When a client gets a reply',
    offer(replyCounts, { leftOut: 'true', guards: ['isAnswer'] }),
    'If so, the request is done. Any reply ends a suspicion.',
  ),
  section('When the timeout runs out', offer(givesUp, { leftOut: 'false', guards: ['givesUp'] }), reportedOutcome),
];

export const flaws = defineFlaws([
  {
    id: 'timeout-means-failure',
    title: 'Report a timeout as a failure',
    rule: 'After a timeout the outcome of a request is unknown, and the client says so.',
    source: 'Kleppmann 2017, ch. 8, “Unreliable Networks”',
    changes: { report: "'failed'" },
    breaks: ['failed-means-not-done'],
  },
  {
    id: 'wait-for-ever',
    title: 'Wait for ever',
    rule: 'A client waits for a reply no longer than its timeout.',
    source: 'Kleppmann 2017, ch. 8, “Timeouts and Unbounded Delays”',
    changes: { 'gives-up': 'false' },
    breaks: ['silence-noticed'],
  },
]);
