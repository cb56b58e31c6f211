/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { voteAborts } from '../../two-phase-commit/shared.ts';
import { hasEnoughAcks } from './coordinator.ts';
import { BOOK } from './options.ts';
import { allRestarted } from './recovery.ts';
import { decidesAlone, elects, mayCommit, repeatsPrecommit } from './termination.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'All databases must commit a transaction, or none. A coordinator begins by sending Prepare to all.',
    'A database in doubt has voted yes, and knows nothing more. A precommitted one knows that all have voted yes.',
    'Messages must arrive in time, so that silence means a crash. A partition breaks this assumption.',
  ),
  section('When a database gets Prepare', 'It locks its data, votes yes and is in doubt. Or it votes no and aborts.'),
  section(
    'When the coordinator gets a vote',
    offer(voteAborts, { leftOut: 'false', guards: ['isNo'] }),
    'With all votes, it sends Precommit. Without them at its timeout, it aborts.',
  ),
  section('When a database gets Precommit', 'It precommits and sends Ack. Its data stay locked until the decision.'),
  section(
    'When the coordinator gets Ack',
    offer(hasEnoughAcks, {
      leftOut: 'true',
      mistakes: { 'One ack is enough': 'acks >= 1' },
      guards: ['hasEnoughAcks'],
    }),
    'At its timeout it commits too: it assumes that the silent databases have crashed.',
  ),
  section(
    'When a database times out on its coordinator',
    offer(decidesAlone, { guards: ['decidesAlone'] }),
    offer(elects, { leftOut: 'false', guards: ['onlyWaits'] }),
    'That one is the new coordinator. It asks the databases after it for their states, and follows any decision it hears.',
  ),
  section(
    'When the new coordinator has the states, or times out',
    offer(mayCommit, {
      leftOut: 'true',
      mistakes: {
        'Demand a precommit from all': 'precommits = states',
        'Follow the majority': 'precommits > states / 2',
      },
      guards: ['mustAbort'],
    }),
    offer(repeatsPrecommit, { leftOut: 'false', guards: ['skipsPrecommit'] }),
  ),
  section(
    'When a process restarts without a decision',
    'It asks all others for the decision.',
    offer(allRestarted, { mistakes: { 'Abort without asking': 'true' }, guards: ['allRestarted'] }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'decide-alone',
    title: 'Decide alone after a timeout',
    rule: 'When the coordinator is silent, a new one collects the states of all participants before anybody decides.',
    source: `${BOOK}, §7.5`,
    changes: { 'decides-alone': "if precommitted then 'commit' else 'abort'" },
    breaks: ['atomicity'],
  },
  {
    id: 'skip-precommit',
    title: 'A new coordinator commits at once',
    rule: 'A new coordinator commits only after every participant that is still up has precommitted.',
    source: `${BOOK}, §7.5, TR4`,
    changes: { 'repeats-precommit': 'false' },
    breaks: ['atomicity'],
  },
  {
    id: 'ignore-a-no',
    title: 'Ignore a no',
    rule: 'The coordinator precommits only if every vote is yes.',
    source: `${BOOK}, §7.3, AC3`,
    changes: { 'vote-aborts': 'false' },
    breaks: ['commit-needs-all', 'atomicity'],
  },
  {
    id: 'no-termination',
    title: 'No termination protocol',
    rule: 'A participant whose coordinator is silent turns to the next in line.',
    source: `${BOOK}, §7.5`,
    changes: { elects: 'false' },
    breaks: ['non-blocking'],
  },
]);
