/** What the Lamport clock says about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say } from '#say';

export const localEvent = (process: string, before: number, value: number) =>
  say`${process} had counted to ${before}. Its local step is <now>event ${value}</now>.`;
export const sendEvent = (process: string, before: number, value: number) =>
  say`${process} had counted to ${before}. Its send event is ${value}, and the message <now>carries the ${value}</now>.`;
export const receiveEvent = (process: string, before: number, received: number, value: number) =>
  say`${process} had counted to ${before}. The message says ${received}. So the receive event is <now>max(${before}, ${received}) + 1 = ${value}</now>.`;
export const ignoresNumber = (process: string, before: number, received: number, value: number) =>
  say`${process} ignores the ${received} in the message and counts <fault>${before} + 1 = ${value}</fault>. So the effect has no larger number than its cause.`;

export const notSmaller = (earlier: number, first: string, later: number, second: string) =>
  `An event of ${first} with the number ${earlier} happened before one of ${second} with the number ${later}, but its number is not smaller.`;
export const goesBack = (process: string, earlier: number, later: number) =>
  `${process} gives a new event the number ${later}, although an earlier one already had ${earlier}.`;
export const sameNumber = (process: string, value: number) =>
  `Two events of ${process} have the number ${value}: the total order does not say which comes first.`;

export const totalOrder = 'Total order: by number, then by process.';
export const eventsInOrder = 'Events in their total order: by number, then by process';
export const orderIsWrong = 'A receive event stands before its send event: the order is wrong.';
export const orderIsRight = 'Every send event stands before its receive event.';
export const didNotCause = (first: string, second: string) => `${first} comes before ${second}, but did not cause it.`;
export const countsTo = (process: string, value: number) => `${process} counts ${value}`;
export const sends = (process: string, value: number) => `${process} sends ${value}`;
export const concurrent = 'concurrent';
export const equalTitle = 'Equal numbers';
export const smallerTitle = 'Smaller, but no cause';
export const equalNumbers = (first: string, second: string, value: number) =>
  say`${first} and ${second} each count their own event as ${value}. The names break the tie: ${first} comes first in the total order.`;
export const smallerButLater = (process: string, value: number, other: string, larger: number) =>
  say`Event ${value} of ${process} has a smaller number than event ${larger} of ${other}, but did not cause it.`;
export const causesAreSmaller =
  'The numbers grow along every line and arrow, so every cause has a smaller number than its effect.';

export const takeTheLarger = 'Take the larger count';

export const whyLost = 'A lost message causes no event, so no number has to be larger than the one that it carried.';
export const whyLate =
  'A receive takes the maximum and adds 1, so it follows its send however late the message arrives.';
export const whyCopied = 'The copy is one more receive event, so it too gets a larger number than the send.';
export const lostDisk = (process: string) =>
  say`${process} has lost its counter with its disk, so a new event can get a smaller number than an earlier one.`;
