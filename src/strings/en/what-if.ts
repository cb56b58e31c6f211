/** Compare: where two runs diverge. */
import { list, number } from '../language.ts';

export const everyProcessIsAffected = 'every process is affected';
export const oldRun = 'Old run';
export const newRun = 'New run';
export const answerFirst = 'Answer the question first. Then you can read here how the runs differ.';
export const differenceAtTheEnd = 'At the end of the run you can read here how the runs differ.';
export const allEventsAreTheSame = 'All events are the same.';
export const sameUntilThen = 'Until then, all events are the same.';
export const keepTheNewRun = 'Keep the new run';
export const backToTheOldOne = 'Back to the old one';
export const thereIsNo = (process: string) => `there is no ${process}`;
export const nothingMoreOf = (process: string) => `nothing more of ${process}`;
export const differsFrom = (at: string) => `The runs differ from ${at} on:`;
export const nothingElseDiffers = (at: string) =>
  `The runs differ at ${at} only by the change itself. Every process does the same.`;
export const areAffected = (processes: readonly string[], count: number) =>
  `${list(processes)} ${count === 1 ? 'is' : 'are'} affected`;
export const eventsThatDiffer = (added: number, all: number, gone: number) =>
  `${number(added)} of ${number(all)} events are new, ${number(gone)} old ones are gone`;
export const doTheSame = (processes: readonly string[], count: number) =>
  `${list(processes)} ${count === 1 ? 'is' : 'are'} reached by it but unchanged`;
export const areOutside = (processes: readonly string[], count: number) =>
  `${list(processes)} ${count === 1 ? 'is' : 'are'} outside its light cone`;
export const timelineOfTheNewRun = 'Timeline of the new run';
export const timelineOfTheOldRun = 'Timeline of the old run';
export const computingBothRuns = 'Computing both runs…';
export const differFromTheStart = 'The runs differ from the start.';
export const sameRunTwice = 'This is the same run twice. Choose another run, or edit one.';
export const showThisMoment = 'Show this moment';
export const details = 'Show details';
