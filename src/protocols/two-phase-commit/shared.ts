/** What three-phase commit takes from two-phase commit. */
export { cast, client, names } from './algorithm/cast.ts';
export {
  answerInquiry,
  canPrepare,
  type Database,
  databaseFields,
  end,
  latestDecision,
  voteAgain,
  voteNo,
  voteYes,
} from './algorithm/database.ts';
export { type Decision, isResolution, messages, type Resolution, steps } from './algorithm/messages.ts';
export { isCoordinator, options } from './algorithm/options.ts';
export { allYes, countVote, enqueue, isCounted, isNo, prepare, type Voting, voteAborts } from './algorithm/voting.ts';
export { atomicity, commitNeedsAll } from './claims/claims.ts';
export { crashCoordinator, lastVote } from './controls.ts';
export { commitBands } from './figures/phases-scene.ts';
export { latestTransaction, outcomeCells, type Transaction } from './figures/scene.ts';
export { stepsOf } from './story/history.ts';
export { endings, outcomeWith } from './story/outcome.ts';
export * from './story/tell-shared.ts';
export { commitReasons } from './story/tolerance.ts';
export { measures, waitForVotes, waitOfClient, workWith } from './story/work.ts';
