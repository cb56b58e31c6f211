/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { atTimeout, coordinatorAnswer, keepsCommit, mayForget } from './coordinator.ts';
import { peerAnswer, votesYes } from './database.ts';
import { BOOK, PRESUMED_ABORT } from './options.ts';
import { keepsVote, whenInDoubt } from './participant.ts';
import { hasEnoughVotes, voteAborts, voteCounts } from './voting.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'All databases must commit a transaction, or none. A coordinator collects their votes and decides.',
    'A yes vote is a promise to commit if told to. A database is in doubt from that vote until it learns the decision.',
  ),
  section('When the coordinator begins a transaction', 'It takes a new number, and sends Prepare to all databases.'),
  section(
    'When a database gets Prepare',
    offer(votesYes, { mistakes: { 'Vote yes after an abort': 'willing' }, guards: ['canPrepare'] }),
    'If so, and its data are free, it locks them, votes yes and is in doubt. Otherwise it votes no and aborts.',
  ),
  section(
    'When the coordinator gets a vote',
    offer(voteCounts, { leftOut: 'true', guards: ['isCounted'] }),
    offer(voteAborts, { leftOut: 'false', guards: ['isNo'] }),
    offer(hasEnoughVotes, {
      mistakes: { 'A majority is enough': 'votes > databases / 2', 'One vote is enough': 'votes >= 1' },
      guards: ['allYes'],
    }),
    'It tells everybody its decision. It records a commit first, and repeats it until it is confirmed.',
  ),
  section(
    'When the coordinator times out waiting for votes',
    offer(atTimeout, {
      leftOut: 'none',
      mistakes: { 'Take silence for a yes': "'commit'" },
      guards: ['givesUp', 'presumesYes'],
    }),
  ),
  section(
    'When a database gets the decision',
    'Unless it has decided before, it follows the decision and unlocks its data. It confirms the coordinator’s commit with Ack (“done”).',
  ),
  section('When the coordinator gets Ack', offer(mayForget, { mistakes: { 'Forget at the first Ack': 'acks >= 1' } })),
  section(
    'When a database times out',
    offer(whenInDoubt, {
      mistakes: { 'Commit alone': "'commit'", 'Wait without asking': 'none' },
      guards: ['asks', 'guesses'],
    }),
  ),
  section(
    'When the coordinator is asked',
    offer(coordinatorAnswer, {
      mistakes: {
        'Presume a commit': "if collecting then none else 'commit'",
        'Presume an abort during the vote': "if hasRecord then 'commit' else 'abort'",
        'Presume nothing': "if hasRecord then 'commit' else none",
      },
    }),
  ),
  ...onlyWith(
    { option: 'termination', values: ['cooperative'] },
    section(
      'When another database asks for the decision',
      'If the database that is asked has not voted, it aborts.',
      offer(peerAnswer, {
        mistakes: {
          'Answer “abort” in doubt': "if committed then 'commit' else 'abort'",
          'Answer “commit” in doubt': "if inDoubt or committed then 'commit' else 'abort'",
        },
      }),
    ),
  ),
  section(
    'When a process crashes',
    offer(keepsVote, { leftOut: 'false' }),
    offer(keepsCommit, { leftOut: 'false' }),
    'A database’s decisions stay on disk too.',
    'After a restart, the coordinator repeats its unconfirmed commits, and a database with a yes vote is in doubt again.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'forget-vote',
    title: 'Votes in memory only',
    rule: 'A participant writes its yes to stable storage before it sends it.',
    source: 'Gray 1978, §5.8.3',
    changes: { 'keeps-vote': 'false' },
    breaks: ['atomicity'],
  },
  {
    id: 'forget-decision',
    title: 'Decisions in memory only',
    rule: 'The coordinator writes a commit to stable storage before it tells anybody.',
    source: PRESUMED_ABORT,
    changes: { 'keeps-commit': 'false' },
    breaks: ['atomicity'],
  },
  {
    id: 'guess-when-in-doubt',
    title: 'Guess when in doubt',
    rule: 'A participant that has voted yes waits until somebody tells it the outcome.',
    source: BOOK,
    changes: { 'in-doubt': "'abort'" },
    breaks: ['atomicity'],
  },
  {
    id: 'ignore-a-no',
    title: 'Ignore a no',
    rule: 'The coordinator commits only where every vote is yes.',
    source: 'Bernstein, Hadzilacos, Goodman 1987, §7.3, AC3',
    changes: { 'vote-aborts': 'false' },
    breaks: ['commit-needs-all', 'atomicity'],
  },
]);
