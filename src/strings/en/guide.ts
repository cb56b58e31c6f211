/** The things to try, in the column beside the figure. */

export const compareWithItsCounterpart = 'Compare with a similar run';
export const thingsToTry = 'Things to try';
export const takeBack = (action: string) => `Taken back: ${action}`;
export const restoreTheRule = 'Restore the rule';
export const restoreTheRuleOf = (flaw: string) => `Restore the rule (undo “${flaw}”)`;
export const crash = (process: string) => `Crash ${process}`;
export const cutTheNetworkInTwo = 'Cut the network in two';
export const loseMessages = 'Lose one message in five';
export const restartFollows = 'A restart follows.';
export const restartFollowsAfter = (time: string) => `A restart follows after ${time}.`;
export const aboutThisRun = 'About this run';
