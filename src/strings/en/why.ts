/** Why a fault is tolerated, or is not. `rule` and `lack` are clauses, and `noun` is a plural such as "servers". */

import { list } from '../language.ts';
import { say, type Words } from '../say.ts';

export const remain = (count: number, all: number, noun: string, rule: string) =>
  say`${count} of ${all} ${noun} ${count === 1 ? 'remains' : 'remain'}, and ${rule}.`;
export const stayConnected = (count: number, all: number, noun: string, rule: string) =>
  say`${count} of ${all} ${noun} stay connected, and ${rule}.`;
export const stillReaches = (process: string, count: number, all: number, noun: string, rule: string) =>
  say`${process} still reaches ${count} of ${all} ${noun}, and ${rule}.`;
export const despiteCut = (rule: string) => say`Even while it is cut off, ${rule}.`;
export const isNotNeeded = (process: string) =>
  say`${process} has nothing to do in that time, and nobody sends it anything.`;
export const linksAreIdle = 'No message needs a link that this fault cuts.';
export const catchesUp = (process: string, time: string) =>
  say`A pause loses nothing: ${process} handles its waiting messages at ${time}.`;

export const lacksBetween = (from: string, until: string, lack: Words, rule: string) =>
  say`From ${from} to ${until}, ${lack}, and ${rule}.`;
export const lacksFrom = (from: string, lack: Words, rule: string) => say`From ${from} on, ${lack}, and ${rule}.`;
export const lacksAt = (time: string, lack: Words, rule: string) => say`At ${time}, ${lack}, and ${rule}.`;
export const fewRun = (count: number, all: number, noun: string) =>
  say`${count === 0 ? 'none' : say`only ${count}`} of ${all} ${noun} ${count > 1 ? 'are' : 'is'} running`;
export const fewConnected = (count: number, all: number, noun: string) =>
  count === 1 ? say`no two of the ${all} ${noun} are in touch` : say`at most ${count} of ${all} ${noun} are in touch`;
export const reachesFew = (process: string, count: number, all: number, noun: string) =>
  say`${process} reaches ${count === 0 ? 'none' : say`only ${count}`} of ${all} ${noun}`;
export const areStopped = (processes: readonly string[], count: number) =>
  say`${list(processes)} ${count === 1 ? 'is' : 'are'} not running`;
export const isCutOff = (process: string, others: readonly string[]) => say`${process} is cut off from ${list(others)}`;

export const othersAnswer = (process: string, count: number, all: number, noun: string, rule: string) =>
  say`${process} still hears from at least ${count} of ${all} ${noun}, and ${rule}.`;
export const peersAnswer = (process: string, count: number, all: number, noun: string, rule: string) =>
  say`${process} still hears from at least ${count} of ${all} ${noun}, itself included, and ${rule}.`;
export const sendsAgain = (from: string, caption: string, to: string, time: string) =>
  say`${from} sends “${caption}” again, and it reaches ${to} at ${time}.`;
export const asksAgain = (process: string, request: string, answer: string, time: string) =>
  say`${process} sends another “${request}”, and gets “${answer}” at ${time}.`;
export const nextArrives = (from: string, caption: string, to: string, time: string) =>
  say`${from} keeps sending, and a later “${caption}” reaches ${to} at ${time}.`;
export const linkSendsAgain = (caption: string, to: string, time: string) =>
  say`The reliable link sends “${caption}” again, and it reaches ${to} at ${time}.`;
export const isOnlyLate = (caption: string, to: string) =>
  say`“${caption}” is late but still reaches ${to}, and nobody times out meanwhile.`;
export const isNotRepeated = (from: string, caption: string, to: string) =>
  say`“${caption}” is lost on its way to ${to}, and ${from} does not send it again.`;
export const linkDropsCopy = (to: string) =>
  say`The reliable link numbers its messages, so ${to} gets this one only once.`;
export const ignoresCopy = (to: string, caption: string) =>
  say`${to} already got “${caption}”, and the copy tells it nothing new.`;
export const answersCopy = (to: string, caption: string) =>
  say`${to} answers the copy of “${caption}” too, but its data stay the same.`;

export const ignoresTimeOfDay = (process: string) =>
  say`${process} never reads the time of day, and a clock’s jump does not move timers.`;
export const onlyTimers = (process: string, isFast: boolean) =>
  say`The clock of ${process} only drives its timers, which now run ${isFast ? 'faster' : 'slower'}.`;
export const countsEvents = 'A logical clock counts events, and never reads the time.';

export const servers = 'servers';
export const replicas = 'replicas';
export const processes = 'processes';
export const leaderNeeds = (count: number) => `a leader needs ${count}, a majority`;
export const worksAlone = 'each replica accepts updates by itself';
export const countsAlone = 'each process advances its clock without waiting for another';
export const isReplaced = (leader: string, former: string, time: string) =>
  say`A majority is enough: at ${time} it elects ${leader} in place of ${former}.`;
export const storesNothing = (process: string) => say`${process} keeps nothing on its disk, so this is only a restart.`;
export const diskIsStillEmpty = (process: string) =>
  say`The disk of ${process} is still empty then, so nothing is lost.`;

export const firstSends = (from: string, caption: string, to: string, time: string) =>
  say`The first new message is “${caption}”, from ${from} to ${to} at ${time}.`;
export const firstOmits = (from: string, caption: string, to: string, time: string) =>
  say`The first message that is no longer sent is “${caption}”, from ${from} to ${to} at ${time}.`;
export const firstMoves = (from: string, caption: string, to: string, time: string, usual: string) =>
  say`The first message that moves is “${caption}”: ${from} sends it to ${to} at ${time} instead of ${usual}.`;
export const sendsAlike = 'Every process sends the same kinds of message at the same times.';
