/** Quorum replication, as the page lists it. */
import { offer, section } from '../../../core/sim/define.ts';
import { keepsVersions, nextVersion, prefersAnswer, replyCounts, writesBack } from './client.ts';
import { acknowledges, keepsValues, replaces } from './replica.ts';
import { hasEnoughAcks, hasEnoughAnswers } from './sizes.ts';

export const listing = [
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
    'A client asks the silent replicas again, or gives up. With sloppy, it also asks stand-ins, which count as replicas and hand writes over later.',
    'With antiEntropy, two replicas compare their Merkle trees, and exchange the values that differ.',
  ),
  section(
    'When a process crashes',
    offer(keepsValues, { leftOut: 'false' }),
    offer(keepsVersions, { leftOut: 'false' }),
  ),
];
