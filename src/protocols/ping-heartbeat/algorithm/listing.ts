/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { believesNotice, keepsTimeout, pongSettles, restartsTimeout, timesUnheard, trustsAgain } from './detector.ts';

export const listing = [
  section(
    'When a period ends',
    'The node sends every peer a heartbeat or a ping. Each ping has its own timeout.',
    offer(timesUnheard, { leftOut: 'false' }),
  ),
  ...onlyWith(
    { option: 'style', values: ['heartbeat'] },
    section('Heartbeats: when a heartbeat arrives', offer(restartsTimeout, { leftOut: 'false' })),
  ),
  ...onlyWith(
    { option: 'style', values: ['ping'] },
    section('Pings: when a ping arrives', 'It answers with a pong of the same round.'),
    section(
      'Pings: when a pong arrives',
      offer(pongSettles, { mistakes: { 'Answer only the same ping': 'ping = pong', 'Answer all pings': 'true' } }),
    ),
  ),
  section('When a timeout runs out', 'It suspects that peer.'),
  section('When it hears from a suspect', offer(trustsAgain, { leftOut: 'false' })),
  ...onlyWith(
    { option: 'crashNotice', values: [true] },
    section('When a process crashes', 'If its machine still runs, a script there sends every peer a crash notice.'),
    section('When a crash notice arrives', offer(believesNotice, { leftOut: 'false' })),
    section('When a timeout runs out without a crash notice', offer(keepsTimeout, { leftOut: 'false' })),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'never-trust-again',
    title: 'Never trust again',
    rule: 'A process that is heard again is trusted again.',
    source: 'Chandra & Toueg 1996, figure 10',
    changes: { 'trusts-again': 'false' },
    breaks: ['trusted-again'],
  },
  {
    id: 'old-deadline',
    title: 'Keep the old deadline',
    rule: 'Each heartbeat restarts the timeout, and each answer ends the timeout of its ping.',
    source: 'Chandra & Toueg 1996, figure 10',
    changes: { 'restarts-timeout': 'false', 'pong-settles': 'false' },
    breaks: ['no-false-suspicion'],
  },
  {
    id: 'wait-for-first',
    title: 'Wait for a first heartbeat',
    rule: 'The timeout runs from the start, even if the process was never heard.',
    source: 'Chandra & Toueg 1996, figure 10',
    changes: { 'times-unheard': 'false' },
    breaks: ['completeness'],
  },
]);
