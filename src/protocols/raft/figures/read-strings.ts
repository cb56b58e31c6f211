/** Raft's ways to read, side by side. */

export const byLog = 'log';
export const byReadIndex = 'read index';
export const byLease = 'leader lease';
export const byLeaderAlone = 'leader alone';
export const byPinnedFollower = 'pinned follower';
export const byAnyFollower = 'any follower';
export const noReads = 'No client reads in this run. Add “@1s..5s every=100ms C1 read x” to it.';
export const sameRunUnderEach = 'The same run with each way to read. A dot is one read, the line is their median.';
export const mediansOf = (asking: string, leased: string) =>
  `The median read takes ${asking} with read index, which asks a majority, and ${leased} with a leader lease.`;
export const reads = 'reads';
export const timeToAnswer = (slowest: string) => `time to answer, 0 to ${slowest}`;
export const median = 'median';
export const longest = 'longest';
export const answered = 'answered';
export const linearizable = 'linearizable';
export const notLinearizable = 'not linearizable';
export const backwards = (times: number) => `backwards ${times}×`;
export const timesOf = (way: string, median: string, late: string) =>
  `${way}: median ${median}, 99 of 100 within ${late}`;
