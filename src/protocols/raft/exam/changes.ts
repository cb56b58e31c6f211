/** Changes of Raft that somebody might propose. */

import { restartAction } from '../../common/exam-actions.ts';
import { type ExamChange, exam } from '../../toolkit.ts';
import { election, highestTerm, lateArrivals, replication, write } from './actions.ts';
import { model, type Servers, serversIn, showWithCommitIndex } from './model.ts';
import { emptyStart } from './starts.ts';
import * as strings from './strings.ts';
import { tellEvent } from './tell.ts';

function quorums(votes: number, copies: number): Pick<ExamChange, 'says' | 'lines' | 'start'> {
  return {
    start: emptyStart(5),
    says: strings.quorums(votes, copies),
    lines: `rule enough-votes "votes >= ${votes}"\nrule enough-copies "copies >= ${copies}"`,
  };
}

const unsafe: readonly ExamChange[] = [
  {
    says: strings.longestLog,
    lines: 'rule up-to-date "lastIndex > myLastIndex or lastIndex = myLastIndex and lastTerm >= myLastTerm"',
    why: strings.longestLogWhy,
    brokenBy: ['stand S1: S2 S3', 'write S1', 'write S1', 'stand S2: S3', 'write S2: S3', 'outbid S1: S3'],
  },
  {
    says: strings.lastTermOnly,
    lines: 'rule up-to-date "lastTerm >= myLastTerm"',
    why: strings.lastTermOnlyWhy,
    brokenBy: ['stand S1: S2', 'write S1: S2 S3', 'write S1: S2', 'stand S3: S2'],
  },
  {
    says: strings.anyTerm,
    lines: 'rule own-term "true"',
    why: strings.anyTermWhy,
    brokenBy: [
      'stand S1: S2 S3',
      'write S1',
      'stand S3: S2',
      'write S3',
      'outbid S1: S2',
      'replicate S1: S2',
      'outbid S3: S2',
    ],
  },
  {
    says: strings.voteInMemory,
    lines: 'rule keeps-vote "false"',
    why: strings.voteInMemoryWhy,
    brokenBy: ['stand S1: S2', 'restart S2', 'stand S3: S2'],
  },
  {
    says: strings.alwaysTruncate,
    lines: 'rule deletes-rest "true"',
    why: strings.alwaysTruncateWhy,
    brokenBy: ['stand S1: S2 S3', 'write S1: S2', 'late 1: S2', 'stand S3: S2'],
  },
  {
    says: strings.noPrevTerm,
    lines: 'rule has-previous "prevIndex <= myLastIndex"',
    why: strings.noPrevTermWhy,
    brokenBy: [
      'stand S1: S2',
      'write S1',
      'stand S2: S3',
      'write S2: S3',
      'stand S2: S3',
      'write S2: S1',
      'replicate S2: S1',
    ],
  },
  {
    says: strings.cleanStart,
    lines: 'rule leader-keeps-log "false"',
    why: strings.cleanStartWhy,
    brokenBy: ['stand S1: S2', 'write S1: S2', 'stand S2: S3'],
  },
  {
    says: strings.anyLeader,
    lines: 'rule current-leader "true"',
    why: strings.anyLeaderWhy,
    brokenBy: ['stand S1: S2 S3', 'stand S3: S2', 'write S3: S2', 'write S1: S2', 'stand S1: S2'],
  },
  {
    ...quorums(2, 4),
    why: strings.smallElectionWhy,
    brokenBy: ['stand S1: S2', 'stand S3: S4'],
  },
];

const safe: readonly ExamChange[] = [
  { ...quorums(4, 2), why: strings.largeElectionWhy },
  {
    says: strings.termAndLength,
    lines: 'rule up-to-date "lastTerm >= myLastTerm and lastIndex >= myLastIndex"',
    why: strings.termAndLengthWhy,
  },
];

export const changes = exam<Servers>({
  form: 'safe',
  id: 'safe-change',
  title: strings.safeTitle,
  claims: ['election-safety', 'leader-completeness', 'state-machine-safety'],
  model: {
    ...model,
    start: () => emptyStart(3),
    note: strings.safeNote,
    actions: (run, taken) => [
      ...serversIn(run).flatMap((one) => [
        ...(one.isLeader ? [write(run, one.id), replication(run, one.id)] : []),
        election(run, one, 'stand'),
        ...(one.term < highestTerm(run) ? [election(run, one, 'outbid')] : []),
        restartAction(run, one.id),
      ]),
      ...lateArrivals(run, taken),
    ],
    show: showWithCommitIndex,
    tell: tellEvent,
  },
  changes: [...unsafe, ...safe],
});
