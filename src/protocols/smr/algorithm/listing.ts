/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { isNew, isRetry, leavesNoGap, timeOfChange } from './replica.ts';

export const listing = [
  section(
    'When a replica gets a request',
    offer(isRetry, { leftOut: 'false' }),
    'Otherwise it passes the request to the first replica, the sequencer. That appends it to the log, with the time, and sends the entry to all.',
  ),
  section(
    'When a replica gets entries',
    offer(leavesNoGap, { leftOut: 'true', mistakes: { 'Allow a gap of one entry': 'index <= length + 2' } }),
    'At intervals, it asks the sequencer for the entries that it lacks.',
  ),
  section(
    'When a replica applies the next entry',
    offer(isNew, { leftOut: 'true', mistakes: { 'Skip only the last request': 'request != last' } }),
    timeOfChange,
  ),
  section('When a replica restarts', 'Only its log is on disk. It applies the whole log again.'),
];

export const flaws = defineFlaws([
  {
    id: 'operation-reads-local-clock',
    title: 'The operation reads the local clock',
    rule: 'An operation depends on the state and the log entry alone; a time that it needs is read once and put into the entry.',
    source: 'Schneider 1990, §2; Kleppmann, chapter 11, State machine replication',
    changes: { 'time-of-change': 'clock' },
    breaks: ['same-state', 'converges'],
  },
  {
    id: 'skip-duplicate-check',
    title: 'Apply duplicates',
    rule: 'A replica remembers each client’s last request with its answer, and applies no request twice.',
    source: 'Ongaro, Ousterhout 2014, §8',
    changes: { 'is-retry': 'false', 'is-new': 'true' },
    breaks: ['once', 'linearizable'],
  },
  {
    id: 'apply-as-they-come',
    title: 'Apply entries as they arrive',
    rule: 'An entry is applied after all those before it; while one is missing, the later ones wait.',
    source: 'Schneider 1990, §3',
    changes: { 'no-gap': 'true' },
    breaks: ['same-order', 'linearizable', 'converges'],
  },
]);
