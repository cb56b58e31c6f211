/** Both algorithms as the page lists them, their usual mistakes, and their flaw. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { asks, yields } from './bully.ts';
import { SOURCE } from './options.ts';
import { objects, passesOn, wins } from './ring.ts';
import { answerWait } from './state.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Every node has a unique number, its rank. The highest live node should lead.',
    'Messages must arrive within a known delay, so that silence means a crash.',
  ),
  section(
    'When a node waits for an answer',
    answerWait,
    'If its leader does not answer a ping, it starts an election.',
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['bully'] },
    section(
      'Bully: when a node starts an election',
      offer(asks, { mistakes: { 'Ask only the next higher node': 'other = own + 1' } }),
      'A node that is asked answers OK, and starts its own election.',
      offer(yields, {
        leftOut: 'false',
        mistakes: { 'Wait for an OK from every higher node': 'answers = higher' },
        guards: ['mustYield'],
      }),
      'If it has not yielded in time, or is the highest, it leads and tells all lower nodes.',
    ),
  ),
  ...onlyWith(
    { option: 'algorithm', values: ['ring'] },
    section(
      'Ring: when a node starts an election',
      'It sends its own number to its successor, the next node on the ring. A silent node is skipped.',
    ),
    section(
      'Ring: when a number arrives',
      offer(passesOn, {
        leftOut: 'true',
        mistakes: { 'Pass on the lower number': 'candidate < own' },
        guards: ['isNewHigher'],
      }),
      offer(objects, { leftOut: 'false', guards: ['namesLower'] }),
      offer(wins, { mistakes: { 'Win on a lower number too': 'candidate <= own' }, guards: ['namesItself'] }),
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'wait-too-short',
    title: 'Wait too short',
    rule: 'A process waits for an answer longer than the slowest round trip.',
    source: `Garcia-Molina 1982; ${SOURCE}`,
    changes: { 'answer-wait': 'ceil(1.25 * delay)' },
    breaks: ['one-leader', 'highest-leads'],
  },
]);
