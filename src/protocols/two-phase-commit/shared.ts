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
export { messages, type Resolution, steps } from './algorithm/messages.ts';
export { isCoordinator, options } from './algorithm/options.ts';
export { allYes, countVote, enqueue, isCounted, isNo, prepare, type Voting } from './algorithm/voting.ts';
export { atomicity, commitNeedsAll } from './claims/claims.ts';
export { commitBands } from './figures/phases-scene.ts';
export { latestTransaction, outcomeCells, type Transaction } from './figures/scene.ts';
export { measures, outcomeWith, waitForVotes, waitOfClient, workWith } from './story/commit-work.ts';
export { stepsOf } from './story/history.ts';
export {
  about,
  type Cause,
  type Decision,
  databasesText,
  faultNote,
  ofAbort,
  ofBegin,
  ofCrash,
  ofEnd,
  ofExchange,
  ofSplit,
  ofVote,
} from './story/tell-shared.ts';
