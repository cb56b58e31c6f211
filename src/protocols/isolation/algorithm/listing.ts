/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { hasStaleReads, isDangerous } from './commit.ts';
import { isWriteConflict } from './execute.ts';
import { keepsReadLocks, locksPredicates } from './locks.ts';
import { BERENSON, DEADLOCKS, ESWARAN, levelsBut } from './options.ts';
import { hidesWrites, updatesSnapshot } from './plan.ts';
import { detectsDeadlocks } from './store.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'A transaction reads and writes rows, each named by a key. Then it commits, or it aborts and its writes are discarded. It always sees its own writes.',
    'Commits are numbered, and each adds a new version of the rows that it wrote.',
  ),
  ...onlyWith(
    { option: 'level', values: ['read-uncommitted'] },
    section(
      'Read uncommitted: when a transaction reads',
      'It sees the latest write, even if that is not committed: a dirty read.',
    ),
  ),
  ...onlyWith(
    { option: 'level', values: levelsBut('read-uncommitted') },
    section(
      'When a transaction reads',
      offer(hidesWrites, { leftOut: 'false' }),
      'It sees the latest committed version, unless its level gives it a snapshot.',
    ),
  ),
  ...onlyWith(
    { option: 'level', values: levelsBut('optimistic') },
    section(
      'When a transaction writes',
      'It waits until no other transaction has a lock on the key. Then it holds a write lock on it until it ends.',
    ),
  ),
  ...onlyWith(
    { option: 'level', values: ['snapshot', 'repeatable-read', 'serializable'] },
    section(
      'When a transaction has a snapshot',
      'Its snapshot is the data that was committed before its first read or write. All its reads see that snapshot.',
      offer(updatesSnapshot, { leftOut: 'false' }),
      offer(isWriteConflict, {
        leftOut: 'false',
        mistakes: { 'Count the last commit in the snapshot': 'written >= snapshot' },
      }),
    ),
  ),
  ...onlyWith(
    { option: 'level', values: ['two-phase-locking'] },
    section(
      'Two-phase locking: when a transaction reads',
      'It waits for the write locks of others. Readers can share a row, but a read lock makes writers wait.',
      offer(keepsReadLocks, { leftOut: 'false' }),
      offer(locksPredicates, { leftOut: 'false' }),
    ),
  ),
  ...onlyWith(
    { option: 'level', values: levelsBut('optimistic') },
    section('When a transaction waits for a lock', offer(detectsDeadlocks, { leftOut: 'false' })),
  ),
  ...onlyWith(
    { option: 'level', values: ['optimistic'] },
    section(
      'Optimistic: when a transaction commits',
      'It has taken no locks, and has kept its writes to itself.',
      offer(hasStaleReads, { leftOut: 'false' }),
    ),
  ),
  ...onlyWith(
    { option: 'level', values: ['serializable'] },
    section(
      'Serializable: when a transaction commits',
      'A transaction misses a write if it reads data that another one changes after its snapshot. In a serial order, one at a time, the reader must come first.',
      'No serial order may exist if A misses a write of B, and B misses one of C. B is called the pivot, and C may be A itself.',
      'That matters only if C commits first. If A only reads, C must commit before the snapshot of A.',
      offer(isDangerous, { leftOut: 'false', mistakes: { 'Abort only the pivot': 'missed and wasMissed' } }),
    ),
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
