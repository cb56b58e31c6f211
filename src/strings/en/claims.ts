/** What the run says to the claims; events have a file of their own, which comes later. */

export const missingRule = 'Rule left out:';
export const safety = 'Safety';
export const safetyHint = 'Nothing bad ever happens: one event is enough to break such a claim, and it stays broken.';
export const liveness = 'Liveness';
export const livenessHint =
  'Something good happens in the end: no single moment can break such a claim, it may still happen when the run is over.';
export const noClaims = 'This protocol has no claims yet.';
export const atTime = (at: string) => ` at ${at}`;
export const broken = (when: string) => `broken${when}`;
export const didNotHappen = 'did not happen in this run';
export const stillAwaited = 'may still happen';
export const notDecidedYet = 'not decided yet';
export const happened = (when: string) => `This was true${when}.`;
export const held = 'holds in the whole run';
export const holdsSoFar = 'holds so far';
export const holdsUpTo = (at: string) => `holds up to ${at}, where the run stops`;
export const foundInThisRun = 'Found in this run';
export const interestingMoments = 'Interesting moments (not violations).';
export const doesNotApply = 'Does not apply:';
export const diskIsLost = 'A disk is lost in this run. A claim that holds may not cover the data that was on it.';
export const ruleIsMissing = 'rule left out';
export const showWhere = 'Show where';
export const noDifferenceFound = 'No difference from the original rules was found so far.';
export const firstMatters = (who: string, at: string) => `With the rule, ${who} would act differently at ${at}.`;
export const changedRule = 'Rule changed:';
export const ruleIsNow = (rule: string, expression: string) => `“${rule}” is replaced by ${expression}.`;
export const ruleIsUnchecked = (rule: string) => `“${rule}” is no longer checked.`;
export const ruleNeverApplies = (rule: string) => `“${rule}” never applies now.`;
export const forOneProcess = (process: string, change: string) => `For ${process}, ${change}`;
export const keepsRule = (process: string, rule: string) => `${process} keeps the original of “${rule}”.`;
export const hasChangedRules = (rules: string) => `Rule changed: ${rules}.`;
export const ruleIsChanged = 'rule changed';
export const changeFirstMatters = (who: string, at: string) =>
  `With the original rules, ${who} would act differently at ${at}.`;
export const goal = 'Goal';
export const reachedAt = (time: string) => `Reached at ${time}`;
export const notReachedYet = 'Not reached so far';
export const notReached = 'Not reached in this run';
