/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { keepsCount, pongCounts } from './pinger.ts';

export const listing = [
  section('When the interval ends', 'The process begins a new round, and pings the next process.'),
  section('When a ping arrives', 'It answers with a pong of the same round.'),
  section(
    'When a pong arrives',
    offer(pongCounts, { leftOut: 'true', guards: ['endsRound'] }),
    'If so, the round is over, and the process rests.',
  ),
  section('When a process crashes', offer(keepsCount, { leftOut: 'false' })),
];

export const flaws = defineFlaws([
  {
    id: 'forget-count',
    title: 'Forget the count',
    rule: 'The round is on stable storage before its ping is sent.',
    source: 'Lightcone',
    changes: { 'keeps-count': 'false' },
    breaks: ['rounds-grow'],
  },
]);
