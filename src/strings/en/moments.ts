/** The titles and sentences of moments that all protocols share. */

import { list } from '../language.ts';
import { say, type Words } from '../say.ts';

export const crashes = (process: string) => `${process} crashes`;
export const restarts = (process: string) => say`${process} restarts`;
export const pauses = (process: string) => say`${process} pauses`;
export const resumes = (process: string) => say`${process} resumes`;
export const isCutOff = (process: string) => say`${process} is cut off`;
export const lies = (process: string) => `${process} lies`;
export const partition = 'Partition';
export const staysCut = 'Still cut';
export const linkCut = 'A link is cut';
export const linkChanges = 'A link changes';
export const clockJumps = 'A clock jumps';
export const clockDrifts = 'A clock drifts';
export const takeOver = 'By hand';
export const losesDisk = (process: string) => say`${process} loses its disk`;
export const acts = (process: string) => say`${process} acts`;
export const timersWait = 'Timers wait';
export const timerFires = 'A timer fires';
export const messageDuplicated = 'A duplicate';
export const messageDelayed = 'A message is late';
export const messageArrives = 'A message arrives';
export const noTarget = 'Does not happen';
export const noChange = 'No change';
export const editedFrom = (title: string) => `Edited from: ${title}`;
export const reconnected = 'Connected again';
export const cutEnds = 'One cut ends';
export const faultEnds = 'The fault ends';
export const messageLost = 'A message is lost';
export const claimBreaks = 'A claim breaks';
export const goalReached = 'Goal reached';
export const isReached = 'The goal is reached.';
export const reachedAt = (time: string) => say`The goal is reached at ${time}.`;
export const partIsTrue = (number: number) => say`Part ${number} of the goal is now true.`;
export const notReached = 'This run does not reach the goal. Another may.';
export const isSeen = (name: string) => say`“${name}” is now true.`;
export const wasSeenAt = (name: string, time: string) => say`“${name}” comes true at ${time}.`;
export const haveRole = (names: readonly string[], count: number, role: string) =>
  say`${list(names)} ${count === 1 ? 'is' : count === 2 ? 'are both' : 'are all'} ${role}.`;
export const haveFields = (names: readonly string[], count: number, fields: string) =>
  say`${list(names)} ${count === 1 ? 'has' : 'have'} ${fields}.`;
export const stopsAtGoal = 'The run stops at its goal.';
export const restartChanges = (process: string, field: string, from: string, to: string) =>
  say`${process} restarts, and its saved ${field} goes from ${from} to ${to}.`;
export const answerTo = (request: string) => say`Answer: ${request}`;
export const noSuccess = (request: string) => say`No success: ${request}`;
export const requestOf = (number: string, client: string) => `request ${number} of ${client}`;
export const atSameTime = (titles: readonly Words[]) => say`At the same time, ${list(titles)}.`;
export const rightAfter = (step: string) => say`Right after: ${step}.`;
export const outcome = 'Outcome';
export const asksServer = (client: string, request: string, server: string) =>
  say`${client} sends the request “${request}” to ${server}.`;
export const asks = (client: string, request: string) => say`${client} sends the request “${request}”.`;
export const fails = (client: string, request: string) => say`${client} learns that “${request}” failed.`;
export const staysUnknown = (client: string, request: string) =>
  say`${client} does not learn whether “${request}” took effect.`;
export const isConfirmed = (client: string, request: string) => say`${client} learns that “${request}” succeeded.`;
export const getsAnswer = (client: string, request: string, result: string) =>
  say`${client} gets the answer to “${request}”: ${result}.`;
export const isBroken = (finding: Words) => say`A claim is broken. ${finding}`;
export const areBroken = (count: number, first: Words, second: Words) =>
  say`${count} claims are broken. ${first}. ${second}`;
export const stoppedEarly = 'The run reached a limit and stopped early. No claim was broken until then.';
export const nothingChecked = 'The run has ended. It has no claim to check.';
export const someUndecided = (count: number) =>
  say`No claim is broken, but this run says nothing about ${count} of them.`;
export const allHold = 'The run has ended, and every claim holds.';

export const sendsType = (process: string, type: string) => `${process} sends ${type}`;
export const setsField = (process: string, field: string) => `${process} sets ${field}`;
export const noSuchMoment = (wanted: number) => `This run has no moment ${wanted}. Its last moment is shown.`;
export const doesNotHold = (claim: string) => `“${claim}” does not hold.`;
export const progressUnchecked = 'No claim is broken, but no claim or operation shows whether the system still works.';
export const notJudged = 'The goal has a mistake, so it is not judged.';
export const startTitle = 'Start';
export const slowsDown = (process: string) => `${process} slows down`;
export const queueGrows = 'A queue grows';
export const queueHas = (process: string, count: number) =>
  say`${process} handles one message at a time, and now has ${count} in its queue.`;
export const isThe = (process: string, role: string) => say`${process} is the ${role}.`;
export const thinksItIs = (process: string, role: string) => say`${process} thinks that it is the ${role}.`;
export const wasReplaced = (process: string, role: string, epoch: string, successor: string, newEpoch: string) =>
  `${process} still thinks that it is the ${role} (${epoch}), but ${successor} has taken over (${newEpoch}).`;
export const lasting = (fault: string, length: string) => `${fault} for ${length}`;
export const titleWithLines = (protocol: string, lines: string) => `${protocol}: ${lines}`;
export const eachActAs = (names: readonly string[], role: string) => say`${list(names)} each act as ${role}.`;
export const allUp = (count: number) => (count === 1 ? 'The process is up.' : 'All processes are up.');
export const nothingNew = 'Nothing new is happening.';
