/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { auditTimestamp } from './client.ts';
import { commitTimestamp, hasPassed, waitsForCopies } from './commit.ts';
import { wounds } from './locks.ts';
import { PAPER } from './options.ts';
import { canRead, newestFits } from './reads.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Each account is stored by a group of replicas. The group’s leader keeps the lock, and may answer reads for a limited time: its lease.',
    'A transfer locks, reads and writes two accounts. Its commit adds a version with a timestamp to each. An audit only reads.',
    'Every clock is within ε of true time (TrueTime). So true time lies between the clock minus ε, the earliest time, and the clock plus ε, the latest.',
  ),
  section(
    'When a transfer asks for a lock that is taken',
    offer(wounds, { leftOut: 'false', mistakes: { 'The newcomer always wins': 'true' }, guards: ['hasRival'] }),
  ),
  section(
    'When a transfer has both locks',
    'The client sends both new balances. The payer’s leader coordinates.',
    'The other leader stores a prepare record in its group, and then votes with its prepare timestamp.',
  ),
  section(
    'When the coordinator has the vote',
    offer(commitTimestamp, { mistakes: { 'Ignore the prepare timestamp': 'arrival + 1' } }),
    'The timestamp also stays above all that this leader has used.',
    offer(hasPassed, { leftOut: 'true', guards: ['isWaitOver'] }),
    offer(waitsForCopies, { leftOut: 'false' }),
    'Each group then stores the new version, and unlocks.',
  ),
  section('When an audit begins', offer(auditTimestamp, { mistakes: { 'Take the earliest time': 'earliest' } })),
  section(
    'When a leader has a read to answer',
    'Its safe time is the end of its lease, or less: just below the timestamp of an unfinished transfer.',
    offer(canRead, { leftOut: 'true', guards: ['canRead'] }),
    offer(newestFits, { leftOut: 'true' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'read-newest',
    title: 'Read the newest version',
    rule: 'A server answers with the balance at the audit’s timestamp.',
    source: `${PAPER}, §4.1.3`,
    changes: { 'can-read': 'true', 'newest-fits': 'true' },
    breaks: ['snapshot-complete', 'external-consistency'],
  },
  {
    id: 'no-commit-wait',
    title: 'No commit wait',
    rule: 'The coordinator reports a commit only after its timestamp is surely in the past.',
    source: `${PAPER}, §4.1.2`,
    changes: { 'has-passed': 'true' },
    breaks: ['external-consistency'],
  },
  {
    id: 'unreplicated-decision',
    title: 'Decision on one server only',
    rule: 'The coordinator reports a commit only after a majority of its group has stored it.',
    source: `${PAPER}, §4.2.1`,
    changes: { 'waits-for-copies': 'false' },
    breaks: ['atomicity', 'snapshot-complete', 'external-consistency'],
  },
]);
