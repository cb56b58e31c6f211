/** Small pages: a link that cannot be opened, and a run inside another page. */

export const thisLabel = 'This';
export const run = 'run';
export const link = 'link';
export const cannotBeOpened = 'cannot be opened';
export const theLinkWas = 'The link was:';
export const itsTextCorrectItHere = 'Its text. Correct it here, then open it';
export const open = 'Open';
export const backToMyRun = 'Back to my run';
export const yourOwnRunIsKept = 'Your own run is kept.';
export const openInTheWorkbench = 'Open in the workbench';
export const lightcone = (title: string) => `Lightcone: ${title}`;
export const linksGetCut =
  'Chat and mail programs sometimes cut a long link. Compare its end with the one that was sent.';
export const showTheRunThatFails = 'show the run that fails';
export const backToYourRun = 'go back to your own run';
export const undoMyChanges = 'Undo my changes';
export const details = 'Guide and details';
