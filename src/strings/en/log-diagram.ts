/** A small log with vector clocks that is opened as a diagram. */
import { list } from '../language.ts';

export const fromALog =
  'From a log. Only messages that the clocks prove have arrows, and verdicts are only about those. Times only give the order.';
export const linesWithoutEvent = (count: number, line: number) =>
  `Lines without an event of their own: ${count}, first line ${line}.`;
export const fieldsNotDrawn = (fields: readonly string[]) => `Fields not drawn: ${list(fields)}.`;
export const unnamed = (place: number) => `Unnamed ${place}`;
export const tooManyEvents = (most: number) =>
  `This log is not shown as a diagram, because it has more than ${most} events.`;
export const processesNeeded = (most: number) =>
  `This log is not shown as a diagram, because a diagram has 2 to ${most} processes.`;
export const eventsMissing = (line: number) =>
  `This log is not shown as a diagram, because its clocks count events that are missing before line ${line}.`;
export const otherRule = (line: number) =>
  `This log is not shown as a diagram, because the usual rules of vector clocks do not give the clock in line ${line}.`;
export const senderUnknown =
  'This log is not shown as a diagram, because its clocks do not tell who sent each message.';
export const receivesAndSends = (line: number) =>
  `This log is not shown as a diagram, because the event in line ${line} both receives and sends, which a diagram counts as two events.`;
export const notValid = (problem: string) => `This log is not shown as a diagram: ${problem}.`;
export const notFetched = 'This log is not shown as a diagram, because a part of the lab could not be fetched.';
export const showAsDiagram = 'Show as diagram';
export const showAsLog = 'Show as log';
