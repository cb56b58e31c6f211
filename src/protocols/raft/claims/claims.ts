/** The claims of Raft, in the order in which one learns them. */
import type { Monitor } from '../../../core/sim/define.ts';
import { acknowledgedSurvives, committedOnMajority, leaderCompleteness, stateMachineSafety } from './commit.ts';
import { electionSafety, leaderElected, oneVoteATerm } from './election.ts';
import { leaderAppendOnly, logMatching } from './log.ts';
import { converges, linearizable, readsInOrder } from './reads.ts';

export const raftMonitors: readonly Monitor[] = [
  electionSafety,
  oneVoteATerm,
  leaderElected,
  leaderAppendOnly,
  logMatching,
  committedOnMajority,
  leaderCompleteness,
  stateMachineSafety,
  acknowledgedSurvives,
  linearizable,
  readsInOrder,
  converges,
];
