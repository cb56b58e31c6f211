/** What three-phase commit takes from two-phase commit. */
export { cast, client, names } from './cast.ts';
export { measures, outcomeWith, waitForVotes, waitOfClient, workWith } from './commit-work.ts';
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
} from './database.ts';
export { stepsOf } from './history.ts';
export { messages, type Resolution, steps } from './messages.ts';
export { atomicity, commitNeedsAll } from './monitors.ts';
export { isCoordinator, options } from './options.ts';
export { commitBands } from './phases-scene.ts';
export { latestTransaction, outcomeCells, type Transaction } from './scene.ts';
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
} from './tell-shared.ts';
export { allYes, countVote, enqueue, isCounted, isNo, prepare, type Voting } from './voting.ts';
