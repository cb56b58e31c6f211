/** The logs of all processes. */

export const index = 'index';
export const firstIsCompacted = 'snapshot';
export const committedUpTo = 'committed up to here';
export const term = 'term';
export const noOp = 'no-op';
export const refused = 'refused';
export const jointConfiguration = 'joint';
export const newConfiguration = 'new';
export const sameConfiguration = 'same';
export const voters = (names: string) => `voters ${names}`;
export const notKnownCommitted = 'not known to be committed';
export const differsFromLeader = 'not in the leader’s log';
export const confirmedUpTo = 'confirmed to the leader';
export const termOnly = 'an entry’s term';
export const lacksCommitted = 'committed entry missing';
export const majorityHas = (index: number) => `a majority has entry ${index}`;
export const majorityFor = (leader: string) => `majority for ${leader}`;
