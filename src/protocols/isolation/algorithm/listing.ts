/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { hasStaleReads, isDangerous } from './commit.ts';
import { isWriteConflict } from './execute.ts';
import { keepsReadLocks, locksPredicates } from './locks.ts';
import { BERENSON, DEADLOCKS, ESWARAN } from './options.ts';
import { hidesWrites, updatesSnapshot } from './plan.ts';
import { detectsDeadlocks } from './store.ts';

export const listing = [
  section(
    'When a transaction reads (all levels but read-uncommitted)',
    offer(hidesWrites, { leftOut: 'false' }),
    'It sees the latest commit. Under snapshot, repeatable-read and serializable it sees its snapshot instead.',
  ),
  section('When it writes (all levels but optimistic)', 'It waits for the key’s lock, and holds it until it ends.'),
  section(
    'When it writes (snapshot, repeatable-read, serializable)',
    offer(updatesSnapshot, { leftOut: 'false' }),
    offer(isWriteConflict, {
      leftOut: 'false',
      mistakes: { 'Count the last commit in the snapshot': 'written >= snapshot' },
    }),
  ),
  section(
    'When it reads (two-phase-locking)',
    'It waits for the write locks of others.',
    offer(keepsReadLocks, { leftOut: 'false' }),
    offer(locksPredicates, { leftOut: 'false' }),
  ),
  section('When it waits for a lock', offer(detectsDeadlocks, { leftOut: 'false' })),
  section('When it commits (optimistic)', offer(hasStaleReads, { leftOut: 'false' })),
  section(
    'When it commits (serializable)',
    offer(isDangerous, { leftOut: 'false', mistakes: { 'Abort only the pivot': 'missed and wasMissed' } }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'read-uncommitted',
    title: 'Read uncommitted writes',
    rule: 'A transaction sees the writes of another only after that one has committed.',
    source: `${BERENSON}, P1`,
    changes: { 'hides-writes': 'false' },
    breaks: ['no-dirty-reads'],
  },
  {
    id: 'last-writer-wins',
    title: 'Overwrite newer versions',
    rule: 'A transaction aborts if it writes a key that has changed since its snapshot.',
    source: `${BERENSON}, §4.2`,
    changes: { 'write-conflict': 'false', 'updates-snapshot': 'false' },
    breaks: ['no-lost-update-or-read-skew', 'serializable'],
  },
  {
    id: 'release-read-locks',
    title: 'Release read locks early',
    rule: 'With two-phase locking, a transaction holds its read locks until it ends.',
    source: ESWARAN,
    changes: { 'keeps-read-locks': 'false' },
    breaks: ['serializable', 'no-lost-update-or-read-skew'],
  },
  {
    id: 'no-validation',
    title: 'No check at commit',
    rule: 'An optimistic or serializable snapshot transaction commits only after a check of what it has read.',
    source: 'Kung, Robinson 1981; Cahill, Röhm, Fekete 2008',
    changes: { 'stale-reads': 'false', 'dangerous-structure': 'false' },
    breaks: ['serializable', 'no-lost-update-or-read-skew'],
  },
  {
    id: 'no-deadlock-detection',
    title: 'No deadlock detection',
    rule: 'The database aborts one of the transactions that wait for each other in a cycle.',
    source: DEADLOCKS,
    changes: { 'detects-deadlocks': 'false' },
    breaks: ['deadlocks-end'],
  },
  {
    id: 'no-predicate-locks',
    title: 'No predicate locks',
    rule: 'With two-phase locking, a query locks its condition as well as the rows that it finds.',
    source: ESWARAN,
    changes: { 'locks-predicates': 'false' },
    breaks: ['serializable', 'no-lost-update-or-read-skew'],
  },
]);
