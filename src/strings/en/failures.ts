/** Famous failures. */

export const famousFailures = 'Famous failures';
export const introduction =
  'Each is a small run, modelled after something that went wrong in a real system or a paper. One button applies the fix under the same faults.';
export const outages = 'Outages';
export const bugs = 'Bugs found by tests or by reasoning';
export const knownLimits = 'Known limits';
export const outage = 'An outage';
export const bug = 'A bug found by tests or by reasoning';
export const knownLimit = 'A known limit';
export const after = (what: string) => `After: ${what}`;
export const noSuchFailure = 'There is no such failure';
export const seeAll = 'See all famous failures';
export const whatHappened = 'What happened';
export const withoutTheFix = 'Without the fix';
export const withTheFix = 'With the fix';
export const applyTheFix = 'Apply the fix';
export const whereTheModelDiffers = 'Where the model differs';
export const sources = 'Sources';
export const topic = 'Topic';
export const compareInDetail = 'Compare side by side';
export const inTheWholeRun = 'In the whole run';
export const happensAt = (time: string) => `First at ${time}`;
export const doesNotHappen = 'Does not happen';
export const computing = 'Computing…';
export const notLoaded = 'The run could not be loaded. Reload the page when the network is back.';
export const wholeStory = 'The whole story';
export const removeTheFix = 'Remove the fix';
export const beforeYourChanges = 'before your changes';
export const playFirst = 'Play the run to see how it ends.';
