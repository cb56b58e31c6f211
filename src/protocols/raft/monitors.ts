/** The claims of Raft, in the order in which one learns them. */
import type { Monitor } from '../../core/sim/define.ts';
import { acknowledgedSurvives } from './monitors-client.ts';
import { committedOnMajority, leaderCompleteness, stateMachineSafety } from './monitors-commit.ts';
import { electionSafety, oneVoteATerm } from './monitors-election.ts';
import { leaderElected } from './monitors-liveness.ts';
import { leaderAppendOnly, logMatching } from './monitors-log.ts';
import { converges, linearizable, readsInOrder } from './monitors-reads.ts';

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
