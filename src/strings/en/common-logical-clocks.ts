/** What Lamport clocks and vector clocks share. */
import { say, type Words } from '../say.ts';

export const localStep = 'Local step';
export const sendTo = (process: string) => `Send to ${process}`;
export const sendWithDelay = (process: string, delay: string) => `Send to ${process} (takes ${delay})`;
export const countsLocal = (who: string, stamp: string) => `${who} counts ${stamp}: local step`;
export const countsSend = (who: string, stamp: string, to: string) => `${who} counts ${stamp}: send to ${to}`;
export const countsReceive = (who: string, stamp: string, from: string) =>
  `${who} counts ${stamp}: receive from ${from}`;
export const counter = 'counter';
export const vector = 'vector';
export const carries = (stamp: string) => `carries ${stamp}`;

export const lostTitle = 'A message is lost';
export const lostAtCrashed = (stamp: Words, from: string, to: string) =>
  say`The message with ${stamp} from ${from} is lost, because ${to} is down.`;
export const lostAndStays = (stamp: Words, from: string, to: string, clock: string) =>
  say`The message with ${stamp} from ${from} is lost, so ${to} stays at ${clock}.`;
export const restartTitle = (process: string) => `${process} restarts`;
export const keepsClock = (process: string, clock: string) =>
  say`${process} restarts. Its disk has kept ${clock}, so its clock does not go back.`;
export const forgetsClock = (process: string, clock: string, before: string) =>
  say`${process} restarts at ${clock}. It has forgotten that it had counted to ${before}.`;
export const wrongOrder = (cause: string, stamp: string, process: string) =>
  say`${process} gives an event the timestamp ${stamp}, although one that happened before it already had ${cause}.`;
export const nobodyCounts = 'At the end, no process counts events.';
export const finalClock = (process: string) => `The final clock of ${process}`;
export const misorderedEvents = 'The number of timestamps that fail to exceed a direct cause';
export const noEvents = 'There are no events yet. Press a lane of the timeline, or drag from one lane to another.';
export const setBack = (process: string, stamp: string, earlier: string) =>
  say`${process} lost its clock in a crash. So its new event gets ${stamp}, although an earlier event already had ${earlier}.`;
export const countsAgain = 'Clock went back';
export const beforeCrash = 'Before the crash';

export const sendToNext = 'Send to next';
export const sendToPrevious = 'Send to previous';
