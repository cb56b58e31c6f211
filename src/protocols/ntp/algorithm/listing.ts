/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { comparesReplies, delayOf, isMajority, isSlewed, offsetOf } from './state.ts';

export const listing = [
  section('When a client’s poll interval ends', 'It notes T1, and asks all servers.'),
  section('When a server gets a request', 'It notes T2, and replies with T2 and T3.'),
  section(
    'When a client gets a reply',
    'It notes T4.',
    offer(offsetOf, {
      mistakes: { 'Set the clock to the reply’s time': 't3 - t4', 'Forget to halve': 't2 - t1 + (t3 - t4)' },
    }),
    offer(delayOf, { mistakes: { 'Count the time at the server': 't4 - t1' } }),
  ),
  section(
    'When all have replied, or the request times out',
    offer(comparesReplies, { leftOut: 'false' }),
    'Servers agree if their intervals, offset ± delay / 2, overlap.',
    offer(isMajority, { leftOut: 'true', mistakes: { 'Count only those that replied': 'agreeing > replies / 2' } }),
    'If so, it corrects its clock by the middle of the overlap.',
  ),
  section(
    'When it corrects its clock in slew mode',
    offer(isSlewed, { leftOut: 'true' }),
    'If so, the clock runs faster or slower for a while. Otherwise it jumps.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'step-always',
    title: 'Always step the clock',
    rule: 'A small error is corrected gradually (slewed), so the clock never goes back.',
    source: 'RFC 5905 §11.3',
    changes: { slews: 'false' },
    breaks: ['never-back'],
  },
  {
    id: 'trust-one-way',
    title: 'Ignore the reply timestamps',
    rule: 'The offset is the mean of both directions. Only then is its error at most half the delay.',
    source: 'RFC 5905 §8',
    changes: { offset: 't2 - t1' },
    breaks: ['error-bound'],
  },
  {
    id: 'trust-first-server',
    title: 'Trust the first reply',
    rule: 'A client corrects its clock only by an offset that more than half of the servers agree on.',
    source: 'Marzullo 1984; RFC 5905 §11.2.1',
    changes: { 'compares-replies': 'false' },
    breaks: ['majority-right'],
  },
]);
