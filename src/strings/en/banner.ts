/** The notes above the workbench. */

export const whatToLook = 'What to look at';
export const youOpenedALink = 'You opened a link. The runs that you edited before are in';
export const yourRuns = 'Your runs';
export const closeThisNote = 'Close this note';
