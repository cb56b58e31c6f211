/** A majority is enough, and only leases depend on the rate of a clock. */
import { durationsOnly, majorityNeed, successions, type Tolerance, timersOnly } from '../../../core/sim/define.ts';
import { extensionsIn } from '../algorithm/admin.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario }) => (extensionsIn(scenario).includes('membership') ? [] : [majorityNeed(scenario.processes)]),
  recoveries: ({ trace }) => successions(stepsIn('role', trace).filter(({ detail }) => detail.role === 'leader')),
  ofClock: (fault, { scenario }) => (scenario.options.reads === 'lease' ? durationsOnly(fault) : timersOnly(fault)),
};
