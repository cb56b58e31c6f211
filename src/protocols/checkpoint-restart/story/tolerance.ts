/** Independent tasks can move to another node. */
import type { Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('exclude', trace).map(({ at, process, detail: { node } }) => ({
      at,
      process,
      without: [node],
      text: `${process} takes the task back from ${node}, and any other node can do it.`,
    })),
};
