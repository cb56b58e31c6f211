/** The texts of the short practice questions. */

export const voteTitle = 'Granting a vote';
export const asksVote = (server: string) => `Does ${server} grant this vote?`;
export const entriesTitle = 'Accepting entries';
export const asksEntries = (server: string) => `Does ${server} answer with success?`;
export const logTitle = 'Repairing a log';
export const asksLog = (server: string) => `Which terms do the entries of ${server} have afterwards?`;
export const followerCommitTitle = 'A follower’s commit index';
export const leaderCommitTitle = 'The leader’s commit index';
export const asksFollowerCommit = (server: string) => `${server} answers with success. What is its commit index then?`;
export const asksLeaderCommit = (server: string) =>
  `${server} is the leader. What is its commit index after this answer?`;
export const takesLaterTerm = 'The server first takes the later term, which clears its vote.';
export const isOfOldTerm = 'The message is from an earlier term, so it changes nothing.';
export const whyVote =
  'A server votes once in a term, so that the term has at most one leader. It votes only for a log that is at least as up to date as its own, so that the leader has every committed entry.';
export const whyEntries =
  'Two logs with the same term at the same index are equal up to there. So one comparison shows whether the entries fit.';
export const whyLog =
  'An entry with another term at the same index is deleted, with all after it. A late message must not delete entries that match, because the leader may have counted them.';
export const whyLogStays = 'The server refuses the message, so its log stays as it is.';
export const whyFollowerCommit =
  'The message shows only that the logs match up to the last index that it covers. The follower must not commit beyond that, nor beyond the leader.';
export const whyLeaderCommit =
  'The leader looks for the highest index that a majority has, itself included. It commits it only if that entry is of its own term, because a majority alone does not always protect an older one.';
export const term = 'term';
export const votedFor = 'voted in this term for';
export const log = 'log, as terms';
export const commitIndex = 'commit index';
export const matchIndexOf = (server: string) => `matchIndex of ${server}`;
export const lastIndex = 'index of the last entry';
export const lastTerm = 'term of the last entry';
export const prevIndex = 'index before the entries';
export const prevTerm = 'term at that index';
export const entries = 'entries, as terms';
export const leaderCommit = 'leader’s commit index';
export const successUpTo = 'success, up to index';
