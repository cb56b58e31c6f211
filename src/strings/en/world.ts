/** What happens to processes and links, whatever the protocol. */

import { list } from '../language.ts';
import { say, type Words } from '../say.ts';

export const crashed = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'crashes' : 'crash'}.`;
export const crashIsSilent = 'Nothing tells the others: they only stop hearing from it.';
export const restarted = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'restarts' : 'restart'}.`;
export const onlyDiskIsLeft = 'It keeps only what it had saved on disk.';
export const wiped = (process: string) => say`${process} loses its disk.`;
export const restartedEmpty = (process: string) => say`${process} restarts with an empty disk.`;
export const paused = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'is' : 'are'} paused.`;
export const pauseIsSilent = 'To the others it looks as if it had crashed.';
export const resumed = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'runs' : 'run'} again.`;
export const pauseIsUnnoticed = 'Nothing tells it that it was paused.';
export const hitsAgain = (process: string) => say`Another fault hits ${process}, and changes nothing now.`;
export const endsUnnoticed = (process: string) => say`A fault of ${process} ends, but that changes nothing now.`;
export const partitioned = (one: readonly string[], other: readonly string[]) =>
  say`The network is cut: it separates ${list(one)} from ${list(other)}.`;
export const areSplitOff = (few: readonly string[], count: number, others: readonly string[]) =>
  say`${list(few)} ${count === 1 ? 'is' : 'are'} cut off from ${list(others)}.`;
export const isFiredEarly = (timer: string, process: string) =>
  say`The timer “${timer}” of ${process} is made to fire.`;
export const drops = (message: Words) => say`The network drops ${message}.`;
export const cutAgain = 'Another fault cuts the same links, so they stay cut.';
export const cutIntoParts = (count: number) => say`The network is cut into ${count} parts.`;
export const isolated = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'is' : 'are each'} cut off from everybody.`;
export const cutBothWays = (from: string, to: string) => say`The link between ${from} and ${to} is cut.`;
export const cutOneWay = (from: string, to: string) => say`The link from ${from} to ${to} is cut.`;
export const allCut = 'All links are cut.';
export const allCutTo = (process: string) => say`All links to ${process} are cut, so it hears nobody.`;
export const allCutFrom = (process: string) => say`All links from ${process} are cut, so nobody hears it.`;
export const degraded = (from: string, to: string, bothWays: boolean, changes: readonly Words[]) =>
  say`Messages ${bothWays ? 'between' : 'from'} ${from} ${bothWays ? 'and' : 'to'} ${to} now have ${list(changes)}.`;
export const allDegraded = (changes: readonly Words[]) => say`All links now have ${list(changes)}.`;
export const theOthers = 'the others';
export const lossOf = (percent: string) => say`${percent} % loss`;
export const duplicatesOf = (percent: string) => say`${percent} % duplicates`;
export const delayOf = (time: string) => say`a delay of ${time}`;
export const clockJumps = (process: string, forward: boolean, time: string) =>
  say`The clock of ${process} jumps ${forward ? 'forward' : 'back'} by ${time}.`;
export const clockDrifts = (process: string, fast: boolean, percent: string) =>
  say`The clock of ${process} runs ${percent} % ${fast ? 'fast' : 'slow'}.`;
export const driftEnds = (process: string) => say`A drift of the clock of ${process} ends.`;
export const held = 'You are the network. Nothing happens until you press a message or a timer.';
export const holdEnds = 'Messages and timers go on by themselves.';
export const timersWait = (names: readonly string[]) => say`The timers of ${list(names)} wait.`;
export const timersRun = (names: readonly string[]) => say`The timers of ${list(names)} run again.`;
export const firesEarly = (names: readonly string[]) => say`A timer is made to fire at ${list(names)}.`;
export const isPrompted = (process: string, action: string) => say`${process} is told to act: “${action}”.`;
export const lies = (names: readonly string[], count: number) =>
  say`${list(names)} ${count === 1 ? 'begins' : 'begin'} to lie.`;
export const nothingHeals = 'One cut ends, but another keeps the same links cut.';
export const partlyHeals = 'Some links work again, but not all.';
export const partitionEnds = 'The network is connected again.';
export const isolationEnds = (process: string) => say`${process} is connected again.`;
export const worksBothWays = (from: string, to: string) => say`The link between ${from} and ${to} works again.`;
export const allWorkTo = (process: string) => say`The links to ${process} work again.`;
export const allWorkFrom = (process: string) => say`The links from ${process} work again.`;
export const worksOneWay = (from: string, to: string) => say`The link from ${from} to ${to} works again.`;
export const degradationEnds = 'The change to the link ends.';
export const isHonest = (process: string) => say`${process} is honest again.`;

export const message = (words: string, from: string, to: string) => say`“${words}” from ${from} to ${to}`;
export const isLost = (message: Words) => say`The message ${message} is lost.`;
export const isLostOnCut = (message: Words) => say`The message ${message} is lost on the cut link.`;
export const isLostAtCrashed = (message: Words, process: string) =>
  say`The message ${message} is lost: ${process} is down.`;
export const isDropped = (message: Words) => say`The message ${message} is marked to be dropped.`;
export const isDuplicated = (message: Words) => say`The network duplicates ${message}.`;
export const isDelayed = (message: Words, time: string) => say`The network delays ${message} by ${time}.`;
export const isDelivered = (message: Words) => say`The message ${message} is delivered.`;

export const neverSent = (from: string, to: string, number: string) =>
  say`${from} sends no message number ${number} to ${to} in this run, so the fault on it does nothing.`;
export const cannotMove = (from: string, to: string, number: string) =>
  say`Message ${number} from ${from} to ${to} cannot be delivered or lost now.`;
export const isNotDown = (process: string) => say`${process} cannot restart, because it is not down.`;
export const cannotPause = (process: string) => say`${process} cannot be paused, because it is down.`;
export const cannotFire = (process: string, timer: string) => say`“${timer}” does not happen at ${process}.`;
export const timerIsNotSet = 'That timer is not set.';
export const findsNoTarget = 'A fault finds no target.';
export const comesTooLate = 'The run ends before it.';
export const faultsAfterEnd = (count: number) =>
  say`${count} ${count === 1 ? 'fault lies' : 'faults lie'} after the end of the run.`;
export const faultsDoNotAct = (count: number) =>
  say`${count} ${count === 1 ? 'fault has' : 'faults have'} no target or no time to act.`;
export const repeated = (title: Words, count: number) => (count === 1 ? say`${title}.` : say`${title} (${count}×).`);
export const faultCount = (count: number) => say`${count} changes at once`;
export const moreOfThisKind = (count: number) =>
  say`The run has ${count} more such ${count === 1 ? 'fault' : 'faults'}.`;

export const givesUp = (process: string) => `${process} gives up on its operation; its outcome stays unknown`;
/** `says` has the verb: `is leader`, `waits for work`. */
export const hasRole = (process: string, says: string) => `${process} ${says}`;
export const hasRoleInTerm = (process: string, says: string, term: string) => `${process} ${says} in term ${term}`;
export const hasRoleIn = (process: string, says: string, counter: string, value: string) =>
  `${process} ${says} in ${counter} ${value}`;

export const operation = 'operation';
export const none = 'none';
export const requests = 'requests';
export const tries = 'tries';
export const waiting = 'waiting';
export const moreOfTheseKinds = (count: number) => say`${count} later faults are like one of these.`;
export const timerIs = (title: string) => say`It is the timer “${title}”.`;
export const neverTrue = (condition: string) => say`The condition "${condition}" never comes true in this run.`;
export const nobodyHasRole = (time: string, role: string) => say`At ${time}, "${role}" stands for no process.`;
export const noSuchMessage = (messages: string) => say`No message matches "${messages}" while the fault lasts.`;
export const faultDoesNothing = 'The fault does nothing.';
export const requestIsNotMade = (client: string, operation: string) => say`${client} does not ${operation}.`;
export const soDoMore = 'The same happens to every such message while the fault lasts.';
export const crashesWithinStep = (process: string, messages: Words) =>
  say`${process} crashes in the middle of a step, so ${messages} is lost.`;
export const messageTo = (message: string, receivers: readonly string[]) => say`“${message}” to ${list(receivers)}`;
export const slowsDown = (process: string, by: string) => say`${process} now takes ${by} longer per message.`;
export const speedsUp = (process: string, by: string) => say`${process} takes ${by} less per message again.`;
export const isLostAtFullQueue = (message: Words, process: string) =>
  say`The message ${message} is lost: the queue of ${process} is full.`;
export const eventNeverComes = 'It waits for an event that does not happen in this run.';
export const crashesFirst = (client: string) => say`${client} crashes before it can send it.`;
export const isDownAt = (client: string, time: string) => say`${client} is down at ${time}.`;
export const isPausedToTheEnd = (client: string) => say`${client} is paused until the run ends.`;
export const isBusyToTheEnd = (client: string) => say`${client} still waits for an earlier answer when the run ends.`;
