/** The kinds of effect in a word or two, and the labels around them. */

export const none = 'no effect';
export const slower = 'slower';
export const refused = 'work refused';
export const stuck = 'work not done';
export const harm = 'does harm';
export const broken = 'breaks a claim';
export const better = 'ends better';
export const failsAnyway = 'went wrong before too';
export const undecided = 'undecided';
export const hides = 'hides a problem';
export const faster = 'faster';
export const unknown = 'effect unknown';
export const effect = 'Effect';

export const showPath = 'Show the path';
export const pathOfEffect = 'Path of the effect';
export const closePath = 'Close';
export const goal = 'decides the goal';
export const fine = 'no harm';
export const outage = 'out of service';
export const notJudged = 'harm not judged';
export const lucky = 'no harm this time';
export const exposes = 'lets the damage show';
export const sameOutcome = 'same outcome';
export const noPath = 'No single chain of events leads from this edit to its result.';
export const answered = 'answered';
export const notAnswered = 'no answer in this run';
