/** The control plane takes silent servers out of the chain. */
import { listOf, timeText } from '../../../core/base/words.ts';
import { durationsOnly, majorityNeed, type Tolerance } from '../../../core/sim/define.ts';
import { isController } from '../algorithm/configuration.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario }) => {
    const controllers = scenario.processes.filter(isController);
    const rule = (count: number) =>
      `repairs and read leases need ${controllers.length > 1 ? `${count}, a majority` : 'the controller'}`;
    return [majorityNeed(controllers, 'controllers', rule)];
  },
  recoveries: ({ trace }) =>
    stepsIn('configure', trace)
      .filter(({ process }) => isController(process))
      .flatMap(({ at, process, detail: { chain, epoch } }, index, all) => {
        const former = all[index - 1]?.detail;
        if (former?.epoch !== epoch - 1) return [];
        const without = former.chain.filter((id) => !chain.includes(id));
        return {
          at,
          process,
          without,
          text: `At ${timeText(at)}, ${process} takes ${listOf(without)} out of the chain, which goes on with ${listOf(chain)}.`,
        };
      }),
  ofClock: durationsOnly,
};
