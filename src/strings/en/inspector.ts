/** The inspector’s frame and its tabs. */

export const dials = 'Dials';
export const step = 'Step';
export const byHand = 'By hand';
export const guide = 'Guide';
export const closeTheInspector = 'Close the inspector';
export const state = 'State';
export const claims = 'Claims';
export const events = 'Events';
export const scenario = 'Scenario';
export const inspector = 'Inspector';
export const loading = 'Loading…';
export const soFar = 'so far';
export const inTheWholeRun = 'in the whole run';
/** `extent`: `soFar`, `inTheWholeRun` or `upTo`. */
export const claimsBroken = (count: number, extent: string) =>
  `${count} ${count === 1 ? 'claim' : 'claims'} broken ${extent}`;
export const claimsHold = (count: number, extent: string) =>
  `${count} ${count === 1 ? 'claim holds' : 'claims hold'} ${extent}`;
export const upTo = (at: string) => `up to ${at}`;
export const noClaimApplies = 'No claim applies';
export const inTheEnd = 'In the end:';
export const resultAt = (time: string) => `Result at ${time}:`;
export const goalReached = '✓ Goal reached';
export const claimsUndecided = (count: number) => `${count} ${count === 1 ? 'claim' : 'claims'} undecided`;
export const changeStopsWork = 'The changed rule leaves work undone';
export const breaksLater = 'A claim breaks after the end of the run';
export const noClaimForbids = 'No claim forbids this';
export const optionOn = 'on';
export const optionOff = 'off';

export const rules = 'Rules';
export const findAFailure = 'Find a failure';
export const plotOption = (title: string) => `Plot many runs by “${title}”`;
