/** Why an operation waits, or a timer runs out. `what` names `count` messages. `isStill`: the fault has not ended. */

import { list } from '../language.ts';
import { say, type Words } from '../say.ts';

export type Noun = 'answer' | 'heartbeat' | 'message';

export const requestsTo = (names: readonly string[], count: number) =>
  say`Its ${count === 1 ? 'request' : 'requests'} to ${list(names)}`;
export const messagesFrom = (noun: Noun, names: readonly string[], count: number) =>
  say`The ${noun}${count === 1 ? '' : 's'} from ${list(names)}`;
export const messagesFromTo = (from: readonly string[], to: readonly string[], count: number) =>
  say`${count === 1 ? 'A message' : 'Messages'} from ${list(from)} to ${list(to)}`;
export const messagesBetween = (names: readonly string[]) => say`Messages between ${list(names)}`;

export const down = (names: readonly string[], count: number, isStill: boolean) =>
  say`${list(names)} ${isStill ? (count === 1 ? 'is' : 'are') : count === 1 ? 'was' : 'were'} down.`;
export const paused = (names: readonly string[], count: number, isStill: boolean) =>
  say`${list(names)} ${isStill ? (count === 1 ? 'is' : 'are') : count === 1 ? 'was' : 'were'} paused.`;
export const crashedFirst = (names: readonly string[]) => say`${list(names)} crashed before answering.`;
export const crashedWaiting = (names: readonly string[]) => say`${list(names)} crashed while waiting.`;

export const lost = (what: Words, count: number) => say`${what} ${count === 1 ? 'was' : 'were'} lost.`;
export const lostAt = (what: Words, count: number, reason: Words) =>
  say`${what} ${count === 1 ? 'was' : 'were'} lost: ${reason}`;
export const lostOnCut = (what: Words, count: number, links: number) =>
  say`${what} ${count === 1 ? 'was' : 'were'} lost on ${links === 1 ? 'a cut link' : 'cut links'}.`;
export const lostAtFullQueue = (what: Words, count: number) =>
  say`${what} ${count === 1 ? 'was' : 'were'} lost at a full queue.`;
export const unread = (what: Words, count: number, isStill: boolean, reason: Words) =>
  say`${what} ${isStill ? (count === 1 ? 'waits' : 'wait') : 'waited'} unread: ${reason}`;
export const delayed = (what: Words, count: number) => say`${what} ${count === 1 ? 'was' : 'were'} delayed.`;
export const queued = (what: Words, count: number) => say`${what} ${count === 1 ? 'was' : 'were'} held up in a queue.`;
