/** Presentations and the speaker’s notes. */

export const notes = 'Notes';
export const waitingForAPresentation =
  'Waiting for a presentation in this browser: open a run or a lesson and choose “Present”.';
export const next = 'Next';
export const stepBack = 'Step back';
export const stepOn = 'Step on';
export const playOrPause = 'Play or pause';
export const darkScreen = 'Dark screen';
export const qrCode = 'QR code';
export const task = 'Task:';
export const timeSinceTheNotesWere = 'Time since the notes were opened';
export const inspector = 'Guide and details (3)';
export const showAllHint = 'Show or hide what happens after this moment';
export const showAllU = 'Show all (U)';
export const presentation = 'Presentation';
export const showTheRunAgain = 'Show the run again';
export const notesInASecondWindow = 'Notes in a second window (N)';
export const qrCodeOfTheLink = 'QR code of the link (Q)';
export const darkScreenB = 'Dark screen (B)';
export const endThePresentationEscape = 'End the presentation (Escape)';
export const qrCodeTitle = 'QR code of the link';
export const closeTheQrCode = 'Close the QR code';
export const now = 'Now';
export const playheadAt = (at: string) => `Playhead at ${at} s.`;
export const stepOf = (step: number, steps: number) => `Step ${step} of ${steps}`;
export const questionAndChoicesCopied = 'Question and choices copied';
export const thisPageMayNotCopy = 'This browser does not allow copying';
export const copyQuestionAndChoicesC = 'Copy question and choices (C)';
export const penP = 'Pen (P)';
export const thisPageWasOpened = 'This page was opened from disk. Phones can open the lab only from a server.';
export const thisRunIsTooLong = 'This run is too long for a QR code. Send its link instead.';
export const whatWasDrawn = 'What was drawn';
export const history5 = 'History (5)';
export const historyHint = 'Shows the history and the settings beside the picture';
