/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { isTooFar, mustStop } from './offset-check.ts';
import { hasPassed, newTimestamp } from './state.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'ε (epsilon) is the largest clock error that the servers assume.',
    'If all clocks stay within ε, a write that begins after another has ended gets a higher timestamp, on any server.',
    'Each key is on one server, which queues its requests. A request has its turn when all earlier ones there are answered.',
  ),
  section('When a server reads its clock', 'True time is between the reading minus ε and the reading plus ε.'),
  section(
    'When a write has its turn',
    offer(newTimestamp, { mistakes: { 'Take the earliest time': 'max(earliest, unused)' } }),
  ),
  section(
    'When a write has its timestamp',
    offer(hasPassed, {
      leftOut: 'true',
      mistakes: { 'Compare with the latest time': 'latest >= timestamp' },
      guards: ['mayCommit'],
    }),
    'If not, it sleeps until its earliest time should be past the timestamp, and checks again.',
  ),
  section('When a read has its turn', 'The server answers with the last committed value.'),
  ...onlyWith(
    { option: 'offsetCheck', values: [true] },
    section('When a clock check is due', 'The server asks every other server what its clock says.'),
    section(
      'When a clock reply arrives',
      'The offset is the distance between that time and its own clock in the middle of the round trip.',
      offer(isTooFar, { mistakes: { 'Ignore the network delay': 'offset > limit' } }),
      offer(mustStop, { leftOut: 'false', mistakes: { 'Stop if any clock differs': 'far > 0' } }),
      'A server that has stopped answers nothing until it is restarted.',
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-commit-wait',
    title: 'No commit wait',
    rule: 'A server replies to a write only after its timestamp is surely in the past.',
    source: 'Corbett et al. 2012, §4.1.2, commit wait',
    changes: { 'has-passed': 'true' },
    breaks: ['external-consistency'],
  },
]);
