/** A log without vector clocks, on the page and in pictures. */
import { number } from '../language.ts';

export const processes = (count: number) => `${number(count)} ${count === 1 ? 'process' : 'processes'}`;
export const entries = (count: number) => `${number(count)} ${count === 1 ? 'entry' : 'entries'}`;
export const ofNoProcess = (count: number) => `${number(count)} on no lane`;
export const noProcessFound = 'No process found';
export const inFileOrder = 'Lines are in the file’s order, evenly spaced.';
export const mergedByTime = 'The files are merged by their written times. Their clocks may differ.';
export const notMerged = 'Files whose times cannot be compared follow one another. Their clocks may differ.';
export const mixedRoles = (names: string) =>
  `No roles are shown for ${names}: the lines are of several Raft groups or members.`;
export const onlyLinesWith = (words: string) => `Only lines with “${words}” are shown.`;
export const line = (line: string) => `line ${line}`;
export const roles = { leader: 'leader', candidate: 'candidate', follower: 'follower' };
export const roleInTerm = (role: string, term: string) => `${role}, term ${term}`;
export const term = (term: string) => `term ${term}`;
export const zoomHere = 'Zoom here';
export const lanesOf = (names: string) => `Lanes: ${names}`;
export const linesOfTheLog = 'Lines of the log';
export const theLine = 'The line as written';
export const noLineMatches = 'No line matches.';
export const previousMatch = 'Previous match';
export const nextMatch = 'Next match';
export const onlyMatches = 'Only matches';
export const nextRole = 'Next role';
export const pressAWord = 'Wrong guess? Press a word and say what it is.';
export const pressTheProcess = 'Choose a line, and press the word that names its process.';
export const meanings = { process: 'process', time: 'time', term: 'term', heading: 'heading of a run' };
export const noMeaning = 'none of these';
export const eachFileIsAProcess = 'Each file is one process';
export const theFileIsAProcess = 'The file is one process';
export const undoHint = 'Undo hint';
export const forgetHints = 'Forget hints';
export const remembered = 'Read with your hints from an earlier log.';
export const hintChangesNothing = 'This hint changes nothing.';
export const reading = 'Reading…';
export const reversed = 'A file with its newest line first is read from its end.';
export const processesMerged = 'The processes are merged by their written times. Their clocks may differ.';
