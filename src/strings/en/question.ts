/** The ways to "Can this happen?". The panel's own texts are in `explore.ts`. */

export const canThisHappen = 'Can this happen?';
export const stateAGoal = 'State a goal, and search for a run that reaches it.';
export const thisRunReaches = 'This run reaches the goal:';
export const searchForARun = 'Search for a run…';
export const changeTheGoal = 'Change the goal…';
