/** The account of a run's work, and why some of it waits. `noun` is write, read or operation. */

import { list } from '../language.ts';
import { say, type Words } from '../say.ts';

export const allAnswered = (noun: string, all: number) =>
  all === 1 ? say`The ${noun} was answered.` : say`${all === 2 ? 'Both' : say`All ${all}`} ${noun}s were answered.`;
export const noneAnswered = (noun: string, all: number) =>
  all === 1
    ? say`The ${noun} got no answer.`
    : say`${all === 2 ? 'Neither' : 'None'} of the ${all} ${noun}s got an answer.`;
export const someUnanswered = (noun: string, count: number, all: number) =>
  say`${count} of ${all} ${noun}s got no answer.`;
export const someFailed = (noun: string, count: number, all: number) =>
  all === 1 ? say`The ${noun} failed.` : say`${count} of ${all} ${noun}s failed.`;
export const failedAndUnanswered = (noun: string, failed: number, count: number, all: number) =>
  say`Of ${all} ${noun}s, ${failed} failed and ${count} got no answer.`;
export const waitForOne = (noun: string) => `The wait for one ${noun}`;

export const stillSo = (time: string) => say`Simulating ${time} more does not finish the work.`;
export const stillUndone = (time: string) => say`Simulating ${time} more does not end the wait.`;
export const partlyLater = (time: string) => say`Simulating ${time} more finishes only part of it.`;
export const doneLater = (time: string) => say`The waiting work needs ${time} more than the run has.`;
export const decidedLater = (text: Words) => say`If the run goes on: ${text}`;
export const ifGoesOnTo = (time: string, text: Words) => say`If the run goes on to ${time}: ${text}`;
export const noClaimBroken = 'No claim is broken.';
export const atTime = (time: string, text: string) => `At ${time}: ${text}`;
export const beforeTime = (time: string, text: string) => `Just before ${time}: ${text}`;

export const areDown = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'is' : 'are'} down.`;
export const arePaused = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'is' : 'are'} paused.`;
export const isCutOffFrom = (process: string, names: readonly string[]) =>
  say`${process} is cut off from ${list(names)}.`;
export const areCutOffFrom = (side: readonly string[], names: readonly string[]) =>
  say`${list(side)} are cut off from ${list(names)}.`;
export const cannotSendTo = (process: string, names: readonly string[]) =>
  say`Messages from ${process} do not reach ${list(names)}.`;
export const cannotHear = (process: string, names: readonly string[]) =>
  say`Messages from ${list(names)} do not reach ${process}.`;
export const wouldNotAnswer = (time: string) =>
  say`The planned work is done, but a new request would get no answer within ${time}.`;
export const neverSent = (count: number) =>
  say`Of the requests without an answer, ${count} ${count === 1 ? 'was' : 'were'} never sent.`;
export const lost = (time: string, message: Words) => say`At ${time}, ${message} is lost.`;
export const lostOnCut = (time: string, message: Words) => say`At ${time}, ${message} is lost on a cut link.`;
export const lostByChance = (time: string, message: Words) => say`At ${time}, ${message} is lost by chance.`;
export const lostAtCrashed = (time: string, message: Words, process: string) =>
  say`At ${time}, ${process} is down, so ${message} is lost.`;
export const answersTooLate = (process: string, words: string, wait: string, timer: string, length: string) =>
  say`The answer to “${words}” takes ${wait}, but the timer “${timer}” of ${process} fires first, after ${length}.`;

export const forgetsIt = (process: string, time: string) =>
  say`${process} crashes at ${time}, and forgets what it was waiting for.`;
export const lostAtFullQueue = (time: string, message: Words, process: string) =>
  say`At ${time}, the queue of ${process} is full, so ${message} is lost.`;
