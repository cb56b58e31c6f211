/** Sentences shared by the protocols that have a leader, a majority, or clients that retry. */

import { list } from '../language.ts';
import { say } from '../say.ts';

export const noLeader = 'The cluster has no working leader.';
export const electedInVain = (process: string) =>
  say`The cluster has no working leader, although ${process} was elected.`;
export const hadLeader = 'The cluster had a working leader.';
export const leaderWait = 'The longest time without a working leader';
export const lastLeader = 'The leader at the end';
export const nobody = 'nobody';
export const reachesNobody = (process: string) => say`${process} can reach no other server, so it has no majority.`;
export const reachesOnly = (process: string, others: readonly string[], count: number, all: number) =>
  say`${process} can reach only ${list(others)}, and ${count} of ${all} servers are not a majority.`;
export const exchangesWithFew = (process: string) =>
  say`${process} cannot exchange messages with a majority: some links work in one direction only.`;
export const reachesFewVoters = (process: string, voters: readonly string[]) =>
  say`${process} cannot reach a majority of the voters ${list(voters)}.`;
export const waitsForLeader = (process: string) => say`${process} waits for a leader, or for its own election timeout.`;
export const leaderIs = (process: string, leader: string) => say`${process} waits to hear from the leader, ${leader}.`;

export const waitsForAnswer = (process: string, operation: string) =>
  say`${process} waits for the answer to ${operation}.`;
export const retries = (process: string, operation: string) =>
  say`${process} times out without a result for ${operation}, and asks again.`;
export const titleRetries = (process: string) => `${process} retries`;
export const titleGivesUp = (process: string) => `${process} gives up`;
export const neverApplied = (count: number) =>
  say`${count} ${count === 1 ? 'write was' : 'writes were'} acknowledged, but never took effect.`;
export const oldLeaderIsStuck = (process: string) => say`${process} still acts as leader, but cannot commit.`;
export const titleOldLeader = (process: string) => `${process} still thinks it leads`;
export const follows = (process: string, leader: string) => say`${process} follows ${leader}.`;
