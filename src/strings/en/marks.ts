/** The editor of a moment's marks. */

export const sentence = 'Sentence';
export const shortTitle = 'Short title';
export const note = 'Note';
export const name = 'Name';
export const hidden = 'Hidden';
export const broughtIn = 'Brought in';
export const addedMoment = 'Added moment';
export const skippedMoment = 'Skipped moment';
export const view = 'View';
export const penStroke = 'Pen stroke';
export const erase = 'Erase';
export const changeMarks = 'change the marks';
export const tooLate = (count: number) => `Only the first ${count} events of a run can be marked.`;
export const newNoteAt = 'New note at';
export const yourWords = 'Your words';
export const pin = 'Pin';
export const useAsName = 'Use as name';
export const nameStays = (count: number) =>
  `A name stays on the timeline at later moments. It has up to ${count} characters.`;
export const hideOrBringIn = 'Hide or show parts of the picture';
export const switchToThisView = 'Switch to this view at this moment';
export const processesFromHere = 'Processes, from this moment on';
export const labels = 'Labels';
export const skipOrAdd = 'Skip or add moments';
export const nextStopsAt = 'Next stops at these moments, and at the end';
export const onlyMarked = 'Keep only the moments that I marked';
export const oneLost = '1 mark has lost its event';
export const severalLost = (count: number) => `${count} marks have lost their events`;
export const lostExplained =
  'This run lacks the events of these marks. They are kept, and come back if their events do.';
export const moveHere = 'Move here';
export const deleteMark = (what: string) => `Delete: ${what}`;
export const done = 'Done';
export const showTheEvent = 'Show the event';
export const continueAsLesson = 'Continue as a lesson';
export const addNote = 'Pin a note…';
export const addNoteOrName = 'Pin a note or name…';
export const hide = 'Hide';
export const howToBringBack = 'Hidden. Press the sentence to bring it back.';
export const arrowsByKind = 'Arrows by kind';
export const arrows = 'Single arrows';
export const yourSentence = 'Your sentence (*stars* stress a word; empty: the original)';
export const place = 'Place';
