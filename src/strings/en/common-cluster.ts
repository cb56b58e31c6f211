/** Sentences shared by the protocols that have a leader, a majority, or clients that retry. */
export const noLeader = 'The cluster has no working leader.';
export const hadLeader = 'A leader was elected.';
export const leaderWait = 'The longest time without a working leader';
export const lastLeader = 'The leader at the end';
export const nobody = 'nobody';
export const lacksMajority = (process: string, count: number, all: number) =>
  `${process} is in touch with only ${count} of ${all} servers both ways, itself included: no majority.`;
export const waitsForLeader = (process: string) => `${process} waits for a leader, or for its own election timeout.`;
export const leaderIs = (process: string, leader: string) => `${process} waits to hear from the leader, ${leader}.`;

export const waitsForAnswer = (process: string, operation: string) =>
  `${process} waits for the answer to ${operation}.`;
export const retries = (process: string, operation: string) =>
  `${process} times out without a result for ${operation}, and asks again.`;
export const titleRetries = (process: string) => `${process} retries`;
export const titleGivesUp = (process: string) => `${process} gives up`;
export const neverApplied = (count: number) =>
  `${count} ${count === 1 ? 'write was' : 'writes were'} acknowledged, but never took effect.`;
