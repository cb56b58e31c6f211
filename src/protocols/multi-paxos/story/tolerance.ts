/** A majority is enough to lead and to choose. */
import { majorityNeed, successions, type Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario }) => [majorityNeed(scenario.processes)],
  recoveries: ({ trace }) => successions(stepsIn('lead', trace)),
};
