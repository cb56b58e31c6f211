/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { SOURCE } from './options.ts';
import { ackLasts, declaresDead, mustObey, supportNeeded, votesDead } from './state.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'No node can tell a dead node from a slow one. So a majority, the quorum, decides who counts as dead.',
    'Each node has its own epoch: a number that it raises when it restarts or joins again.',
    'A vote or a declaration names a node and its epoch. It does not count against a later epoch.',
  ),
  section(
    'When the heartbeat interval ends',
    offer(votesDead, { leftOut: 'false', mistakes: { 'Vote after half the timeout': 'silence >= timeout / 2' } }),
    'The node sends all others a heartbeat, with its votes and the nodes that it knows to be declared dead.',
  ),
  section(
    'When a heartbeat arrives',
    'The node acknowledges it, unless it has voted the sender dead or knows it to be declared dead.',
    offer(declaresDead, { mistakes: { 'Half of the votes are enough': 'votes >= nodes / 2' } }),
    offer(mustObey, { leftOut: 'false', guards: ['isDeclaredDead'] }),
  ),
  section(
    'When an acknowledgement arrives',
    offer(ackLasts, { mistakes: { 'Ignore clock drift': 'timeout', 'Count it twice as long': '2 * timeout' } }),
  ),
  section('When work is due', offer(supportNeeded, { leftOut: '1', guards: ['isHeard', 'willBeHeard'] })),
];

export const flaws = defineFlaws([
  {
    id: 'trust-yourself',
    title: 'A process trusts itself',
    rule: 'A process acts only while a majority hears it, and obeys the majority’s vote.',
    source: SOURCE,
    changes: { 'support-needed': '1', obeys: 'false' },
    breaks: ['acts-with-consent'],
  },
  {
    id: 'declare-alone',
    title: 'One vote is enough',
    rule: 'A process is dead only when a majority has voted so.',
    source: SOURCE,
    changes: { 'declares-dead': 'votes >= 1' },
    breaks: ['declared-by-majority'],
  },
]);
