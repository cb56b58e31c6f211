/** Each account’s group needs its own majority. */
import { majorityNeed, type Tolerance } from '../../../core/sim/define.ts';
import { GROUPS } from '../algorithm/accounts.ts';

export const tolerance: Tolerance = {
  needs: () => Object.entries(GROUPS).map(([account, group]) => majorityNeed(group, `servers of ${account}’s group`)),
};
