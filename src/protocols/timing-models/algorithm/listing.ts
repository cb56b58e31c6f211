/** The algorithm as the page lists it, its usual mistakes, and its flaw. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { collectsEarly } from './collector.ts';
import { replyCounts, timeoutLength } from './process.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Synchronous: a message always arrives within d, and a running server answers within r. A timeout of 2d + r proves a crash.',
    'Partially synchronous: these bounds hold only from some unknown time on. Until then, a suspicion may be wrong.',
    'Asynchronous: there are no bounds. No timeout can tell a crashed server from a slow one.',
  ),
  section('When the client sends a request', offer(timeoutLength, { mistakes: { 'Forget the work': '2 * d' } })),
  section('When the server gets a request', 'It replies with the same number.'),
  section(
    'When the client gets a reply',
    offer(replyCounts, { leftOut: 'true', guards: ['isAwaited'] }),
    'If so, it stops waiting, and trusts the server.',
  ),
  section('When the timeout runs out', 'The client suspects that the server has crashed.'),
  ...onlyWith(
    { option: 'realTime', values: [true] },
    section(
      'When the server finishes a background job',
      'A job takes 10 ms and leaves garbage. A pause to collect it takes 6 ms, plus 1 ms for each job.',
      offer(collectsEarly, { leftOut: 'false', guards: ['mustCollect'] }),
      'If so, or if 100 jobs have filled its heap, it pauses now. Requests wait until the pause ends.',
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'forget-the-way-back',
    title: 'Forget the way back',
    rule: 'The timeout is twice the longest delay plus the longest time to answer: 2d + r.',
    source: 'Dwork, Lynch, Stockmeyer 1988, §1',
    changes: { timeout: 'd + r' },
    breaks: ['no-false-suspicion'],
  },
  {
    id: 'unbounded-pause',
    title: 'Collect only when the heap is full',
    rule: 'A real-time server collects its garbage before a pause would take longer than r.',
    source: 'Kleppmann, chapter 8',
    changes: { 'collects-early': 'false' },
    breaks: ['meets-deadlines'],
  },
]);
