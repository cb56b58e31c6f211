/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { acceptsLog } from './backup.ts';
import { hasEnoughLogs, isNewerLog, keepsEpoch } from './failover.ts';
import { mayCommit } from './members.ts';
import { VIEW_CHANGE } from './options.ts';
import { takesWrites } from './primary.ts';
import { mayAnswer } from './reads.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'One server, the primary, orders all writes in a log. The others, the backups, copy it.',
    'The monitor is a separate process. It listens for the primary’s heartbeats, and replaces a silent primary.',
    'Each attempt to replace it begins a new epoch: a numbered period with at most one primary.',
    'A log’s epoch is the last one in which its server was the primary, or copied the primary’s log.',
  ),
  section(
    'When the primary gets a write',
    offer(takesWrites, { leftOut: 'true', guards: ['refusesWrites'] }),
    'If so, it appends the write to its log, and sends a copy to each backup.',
    offer(mayCommit, { leftOut: 'true', mistakes: { 'Do not count its own copy': 'copies > needed' } }),
  ),
  section(
    'When a backup gets the log of a primary',
    offer(acceptsLog, { leftOut: 'true', guards: ['rejectsLog', 'findsPrimary'] }),
    'If so, it rolls back the writes that this primary lacks, stores the new ones, and confirms them.',
  ),
  section(
    'When a server gets a read',
    'At a backup, a session read must see all that its client has written or read. A sync read must also see all that the primary has committed.',
    'Other reads at a backup wait for nothing. A read at a new primary must see the whole log that it took over, except with ack=primary.',
    offer(mayAnswer, { leftOut: 'true' }),
    'If so, it answers. Otherwise the read waits.',
  ),
  section(
    'When the monitor hears no heartbeat',
    'It begins a new epoch, and asks the servers how far their logs go.',
    offer(isNewerLog, {
      leftOut: 'false',
      mistakes: {
        'Compare only the lengths': 'length > bestLength',
        'Compare only the epochs': 'logEpoch > bestEpoch',
      },
    }),
    offer(hasEnoughLogs, { mistakes: { 'Wait for all servers': 'logs = servers' }, guards: ['hasCandidate'] }),
  ),
  section('When the monitor crashes', offer(keepsEpoch, { leftOut: 'false' })),
];

export const flaws = defineFlaws([
  {
    id: 'no-fencing',
    title: 'No fencing',
    rule: 'A server that knows of a newer epoch rejects the log of an older primary.',
    source: VIEW_CHANGE,
    changes: { 'accepts-log': 'true' },
    breaks: ['acknowledged-survives'],
  },
  {
    id: 'promote-behind',
    title: 'Promote a backup that is behind',
    rule: 'The monitor compares the logs of at least half of the servers, and promotes the one with the newest.',
    source: VIEW_CHANGE,
    changes: { 'enough-logs': 'logs >= 1' },
    breaks: ['acknowledged-survives'],
  },
  {
    id: 'forget-epoch',
    title: 'Epoch in memory only',
    rule: 'The monitor saves each epoch and its primary on disk.',
    source: 'Lightcone',
    changes: { 'keeps-epoch': 'false' },
    breaks: ['one-primary-an-epoch'],
  },
  {
    id: 'read-without-waiting',
    title: 'Read without waiting',
    rule: 'With session or sync reads, a backup that is behind holds the read until it has caught up.',
    source: 'Terry et al. 1994: session guarantees',
    changes: { 'may-answer': 'true' },
    breaks: ['reads-in-order', 'linearizable'],
  },
]);
