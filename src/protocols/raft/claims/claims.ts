/** The claims about elections and logs, in the order in which one learns them. */
import type { Monitor } from '../../toolkit.ts';
import { acknowledgedSurvives, committedOnMajority, leaderCompleteness, stateMachineSafety } from './commit.ts';
import { electionSafety, leaderElected, oneVoteATerm } from './election.ts';
import { leaderAppendOnly, logMatching } from './log.ts';

export const serverClaims: readonly Monitor[] = [
  electionSafety,
  oneVoteATerm,
  leaderElected,
  leaderAppendOnly,
  logMatching,
  committedOnMajority,
  leaderCompleteness,
  stateMachineSafety,
  acknowledgedSurvives,
];
