/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { mayFollow } from './acceptor.ts';
import { fillsHoles, hasEnoughAccepts, hasEnoughPromises, keepsReport } from './leader.ts';
import { isNew } from './learner.ts';
import { SESSIONS_SOURCE, SOURCE } from './options.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'The servers agree on a log of commands. Each place in it, a slot, is decided by Paxos, and is open until its value is known to be chosen.',
    'A ballot is a round with a server’s name. By promising a ballot, a server commits itself to accept no lower one.',
    'A hole is an empty slot before a filled one. A no-op is a command that does nothing.',
  ),
  section(
    'When a server times out',
    'It has heard from no leader, so it becomes a candidate. It takes a higher ballot, and sends one Prepare for all open slots.',
  ),
  section(
    'When a server gets Prepare, Accept or a heartbeat',
    offer(mayFollow, {
      leftOut: 'true',
      mistakes: { 'Demand a higher ballot': 'ballot > promised' },
      guards: ['isLower'],
    }),
    'If so, it promises or accepts. Otherwise it refuses. A promise reports what it has accepted.',
  ),
  section(
    'When a candidate gets a promise',
    offer(hasEnoughPromises, { leftOut: 'true', guards: ['hasMajority'] }),
    offer(keepsReport, { leftOut: 'false', mistakes: { 'Keep the last report': 'true' } }),
    offer(fillsHoles, { leftOut: 'false' }),
  ),
  section('When the leader gets a request', 'It sends Accept for the next free slot, without a new Prepare.'),
  section(
    'When the leader gets Accepted',
    offer(hasEnoughAccepts, {
      mistakes: {
        'One acceptance less is enough': 'accepts + 1 > servers / 2',
        'Wait for all servers': 'accepts = servers',
      },
    }),
    'It then tells the others.',
  ),
  section(
    'When a server learns a chosen value',
    'It applies the slots in order, up to the first hole.',
    offer(isNew, { leftOut: 'true', mistakes: { 'Skip only the last request': 'request != last' } }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'first-value',
    title: 'Take the first value reported',
    rule: 'A new leader proposes the reported value with the highest ballot.',
    source: `${SOURCE}, §2.2`,
    changes: { 'keeps-report': 'kept = none' },
    breaks: ['one-value-a-slot'],
  },
  {
    id: 'leave-holes',
    title: 'Leave holes open',
    rule: 'A new leader proposes a no-op for each hole in the log.',
    source: `${SOURCE}, §3`,
    changes: { 'fills-holes': 'false' },
    breaks: ['holes-filled'],
  },
  {
    id: 'no-sessions',
    title: 'No client sessions',
    rule: 'A command that is chosen for two slots is applied only once.',
    source: SESSIONS_SOURCE,
    changes: { 'is-new': 'true' },
    breaks: ['linearizable'],
  },
]);
