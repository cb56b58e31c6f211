/** A transaction needs everybody. Only its decision can be learned from a peer. */
import type { Tolerance } from '../../../core/sim/define.ts';
import { triggerOf } from '../../common/past-events.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario: { processes } }) => [
    {
      among: processes,
      count: processes.length,
      by: processes.filter(isCoordinator),
      noun: 'processes',
      rule: 'a transaction needs the coordinator and every database',
    },
  ],
  recoveries: ({ scenario, trace }) =>
    stepsIn('decide', trace).flatMap(({ id, at, process }) => {
      const answer = triggerOf(trace, id);
      if (answer?.kind !== 'receive' || answer.type !== 'Decision' || isCoordinator(answer.from)) return [];
      const text = `${process} asks the other databases, and learns the decision from ${answer.from}.`;
      return { at, process, without: scenario.processes.filter(isCoordinator), text };
    }),
};
