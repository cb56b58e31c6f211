/** A guess of how a run ends. */

export const guessFirst = 'Guess first';
export const howDoesItEnd = 'How will the run end?';
export const fine = 'All goes well';
export const allowed = 'Harm, but no claim breaks';
export const broken = 'A claim breaks';
export const open = 'Too early to tell';
export const yourGuess = (guess: string) => `Your guess: ${guess}.`;
export const right = 'Right.';
export const instead = (result: string) => `The result: ${result}.`;
export const showTheResult = 'Show the result';
