/** Quorum replication, as the page lists it, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { keepsVersions, nextVersion, prefersAnswer, replyCounts, writesBack } from './client.ts';
import { LAST_ARRIVAL } from './options.ts';
import { acknowledges, keepsValues, replaces } from './replica.ts';
import { hasEnoughAcks, hasEnoughAnswers } from './sizes.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Each value is stored on N replicas. A read waits for R of them, and a write for W.',
    'If R + W > N, every read hears from a replica that has the last completed write, or a newer one.',
  ),
  section(
    'When a client begins a read or a write',
    'It asks all N replicas for their value and its tag: the version, and the writer’s name to break ties. With singleWriter, a write skips this.',
  ),
  section(
    'When a client gets a reply',
    offer(replyCounts, {
      leftOut: 'true',
      mistakes: {
        'Count a replica twice': 'request = myRequest',
        'Count replies to earlier operations': 'not isRepeated',
      },
      guards: ['isCurrent'],
    }),
    offer(hasEnoughAnswers, {
      mistakes: { 'One answer is enough': 'answers >= 1', 'Wait for all replicas': 'answers = N' },
      guards: ['hasReadQuorum', 'hasVersion'],
    }),
    offer(hasEnoughAcks, {
      mistakes: { 'One ack is enough': 'acks >= 1', 'Wait for all replicas': 'acks = N' },
      guards: ['hasWriteQuorum'],
    }),
  ),
  section(
    'When a write has its answers',
    offer(nextVersion, {
      mistakes: { 'Count only its own writes': 'myVersion + 1', 'Ignore its own last version': 'highestVersion + 1' },
    }),
    'It sends Write to all replicas.',
  ),
  section(
    'When a read has its answers',
    offer(prefersAnswer, { leftOut: 'false', mistakes: { 'Break no ties': 'version > bestVersion' } }),
    'The best answer is the result.',
    offer(writesBack, { leftOut: 'false', guards: ['mustWriteBack'] }),
    'It returns the result. With readRepair, it then sends it to the replicas that answered with a lower tag.',
  ),
  section(
    'When a replica gets a value',
    offer(replaces, {
      leftOut: 'true',
      mistakes: { 'Break no ties': 'version > myVersion', 'Take only the next version': 'version = myVersion + 1' },
    }),
    offer(acknowledges, { mistakes: { 'Acknowledge only what it stores': 'isStored' } }),
  ),
  section(
    'When a timer runs out',
    'A client asks the silent replicas again, or gives up. With sloppy, it also asks other servers as stand-ins, which count as replicas and hand writes over later.',
    'With antiEntropy, two replicas compare their Merkle trees (trees of hashes over their data), and exchange the values that differ.',
  ),
  section(
    'When a process crashes',
    offer(keepsValues, { leftOut: 'false' }),
    offer(keepsVersions, { leftOut: 'false' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-write-back',
    title: 'No write-back',
    rule: 'A reader writes a value back to a quorum before it returns it.',
    source: 'Attiya, Bar-Noy, Dolev 1995',
    changes: { 'writes-back': 'false' },
    breaks: ['linearizable'],
  },
  {
    id: 'overwrite-newer',
    title: 'The last arrival wins',
    rule: 'A replica replaces its value only by one with a higher version.',
    source: 'Attiya, Bar-Noy, Dolev 1995',
    changes: { replaces: LAST_ARRIVAL },
    breaks: ['sees-last-write', 'linearizable'],
  },
  {
    id: 'forget-values',
    title: 'Values in memory only',
    rule: 'A replica writes a value to stable storage before it acknowledges it.',
    source: 'DeCandia et al. 2007, §4.6',
    changes: { 'keeps-values': 'false' },
    breaks: ['sees-last-write', 'linearizable'],
  },
]);
