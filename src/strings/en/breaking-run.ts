/** The search for a run that a changed rule breaks. */

export const whatBreaks = 'What the change breaks';
export const searching = 'Searching for a run that this change breaks…';
export const searchingForWorse = 'Searching for a worse failure…';
export const runs = (count: number) => `Runs: ${count}`;
export const stop = 'Stop';
export const canBreak = 'In a run that the search found, this change breaks a claim:';
export const canStall = 'This change can stop progress.';
export const canCost = 'In a run that the search found, this change has a cost.';
export const nothingWorse = (count: number) => `No worse failure in ${count} runs.`;
export const noFailure = (count: number) => `No failure in ${count} runs. Another run may still fail.`;
export const noFailureByChange = (count: number) => `The search blames no failure on the change in ${count} runs.`;
export const openBreaks = 'The open run breaks a claim.';
export const openLeavesWork = 'The open run leaves work undone.';
export const openMeetsLimit = 'The open run meets a limit of the lab, so it is not judged to its end.';
export const alsoWithOriginal = 'That also happens with the original rules.';
export const openDoesWorse = 'The open run does worse than with the original rules.';
export const searchLonger = 'Search longer';
export const showThisRun = 'Show this run';
export const showTheRun = 'Breaking run opened';

export const runTitle = 'What the changed rule does';
