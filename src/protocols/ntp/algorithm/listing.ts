/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { comparesReplies, delayOf, isMajority, isSlewed, offsetOf } from './state.ts';

export const listing = [
  section(
    'When a client’s poll interval ends',
    'It notes the time T1 on its own clock, and asks all servers for their time.',
  ),
  section(
    'When a server gets a request',
    'It replies with two times on its own clock: T2 when the request arrived, and T3 when the reply leaves.',
  ),
  section(
    'When a client gets a reply',
    'It notes the time T4, and estimates the offset: how far the server’s clock is ahead of its own.',
    offer(offsetOf, {
      mistakes: { 'Set the clock to the reply’s time': 't3 - t4', 'Forget to halve': 't2 - t1 + (t3 - t4)' },
    }),
    offer(delayOf, { mistakes: { 'Count the time at the server': 't4 - t1' } }),
  ),
  section(
    'When all have replied, or the request times out',
    offer(comparesReplies, { leftOut: 'false' }),
    'A server’s true offset lies within offset ± delay / 2. Servers agree if these intervals overlap.',
    offer(isMajority, { leftOut: 'true', mistakes: { 'Count only those that replied': 'agreeing > replies / 2' } }),
    'If so, it corrects its clock by the middle of the overlap. Without a majority it makes no correction.',
  ),
  ...onlyWith(
    { option: 'mode', values: ['slew'] },
    section(
      'When a client corrects its clock in slew mode',
      offer(isSlewed, { leftOut: 'true' }),
      'If so, it slews: the clock runs faster or slower until the error is gone. Otherwise it steps: the clock jumps.',
    ),
  ),
  ...onlyWith(
    { option: 'mode', values: ['step'] },
    section('When a client corrects its clock in step mode', 'The clock jumps, forward or back.'),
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
