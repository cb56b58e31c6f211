/** A question that is asked before a run plays. */

export const guessFirst = 'Guess first';
export const yes = 'Yes';
export const no = 'No';
export const youSaidYes = 'You said yes.';
export const youSaidNo = 'You said no.';
export const right = 'Right.';
export const theAnswerIsYes = 'The answer is yes.';
export const theAnswerIsNo = 'The answer is no.';
export const showTheResult = 'Show the result';
