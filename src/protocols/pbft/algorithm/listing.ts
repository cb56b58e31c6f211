/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { hasEnoughReplies } from './client.ts';
import { SOURCE } from './options.ts';
import { isCommitted, isPrepared, votesAgain } from './phases.ts';
import { quorumSize } from './quorums.ts';
import { hasEnoughCalls, joinsOthers } from './view-change.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Of 3f + 1 replicas, at most f may lie or fail. The others are loyal. Nobody can forge another’s message.',
    'The replicas go through views 0, 1, 2 and so on. In view v, the primary is replica v mod n, counting the n replicas from 0. The others are backups.',
  ),
  section(
    'When replicas count votes',
    'Votes match if they name the same view, sequence number and request. A quorum is the number of replicas that must agree.',
    offer(quorumSize, {
      mistakes: { 'A majority is enough': 'replicas / 2 + 1', 'Wait for all replicas': 'replicas' },
    }),
  ),
  section(
    'When a client has a request',
    'It sends the request to the primary. After a timeout it sends it to all replicas.',
  ),
  section(
    'When the primary gets a request',
    'It proposes the next sequence number for the request, in a pre-prepare to all backups.',
    'A backup accepts only one proposal for each number in its view, and only from the primary. It votes for it by sending Prepare to all.',
  ),
  section(
    'When a replica gets Prepare',
    offer(isPrepared, { leftOut: 'true', mistakes: { 'Do not count the pre-prepare': 'prepares > quorum' } }),
    offer(votesAgain, { leftOut: 'false' }),
  ),
  section(
    'When a replica gets Commit',
    offer(isCommitted, { leftOut: 'true', mistakes: { 'One loyal vote is enough': 'commits > f' } }),
    'It executes requests in the order of their numbers, and replies to the client.',
  ),
  section(
    'When a client gets a reply',
    offer(hasEnoughReplies, { mistakes: { 'Wait for 2f + 1': 'replies > 2 * f' } }),
  ),
  section(
    'When a replica times out',
    'A request that it knows was not executed in time, so it stops voting in this view.',
    'It asks for the next view: it sends ViewChange to all, with its prepared requests since the last stable checkpoint.',
    'A checkpoint is the state after every so many requests. It is stable once a quorum has reported it.',
  ),
  section(
    'When a replica gets ViewChange',
    offer(joinsOthers, { leftOut: 'false', mistakes: { 'Follow the first call': 'ahead >= 1' } }),
    offer(hasEnoughCalls, { leftOut: 'true', mistakes: { 'One loyal call is enough': 'calls > f' } }),
    'For each number, it proposes the request that was prepared in the highest view. A gap gets a no-op, which does nothing.',
    'It sends these proposals and the ViewChange messages in NewView. The backups check them, and vote on them again.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-commit-phase',
    title: 'No commit phase',
    rule: 'A replica executes a request only when a quorum has reported that it is prepared.',
    source: `${SOURCE}, §4.2`,
    changes: { 'votes-again': 'false' },
    breaks: ['agreement', 'linearizable'],
  },
  {
    id: 'small-quorums',
    title: 'Quorums of f + 1',
    rule: 'A quorum is 2f + 1 of 3f + 1 replicas, so that any two quorums share a loyal replica.',
    source: `${SOURCE}, §4.2`,
    changes: { quorum: 'f + 1' },
    breaks: ['agreement', 'linearizable'],
  },
  {
    id: 'first-reply',
    title: 'Trust the first reply',
    rule: 'A client waits for f + 1 equal replies from different replicas.',
    source: `${SOURCE}, §4.1`,
    changes: { 'enough-replies': 'replies >= 1' },
    breaks: ['linearizable'],
  },
]);
