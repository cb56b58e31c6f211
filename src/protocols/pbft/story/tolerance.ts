/** Each phase needs a quorum of replicas. */
import { timeText } from '../../../core/base/words.ts';
import { statesIn, type Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { quorumOf } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario, world }) =>
    statesIn(replica, world)
      .slice(0, 1)
      .map(({ self }) => quorumOf(self))
      .map((count) => ({ among: scenario.processes, count, noun: 'replicas', rule: `a quorum needs ${count}` })),
  recoveries: ({ scenario: { processes }, trace }) =>
    stepsIn('new-view', trace).map(({ at, process, detail: { view } }) => ({
      at,
      process,
      without: processes.filter((_, place) => place === (view - 1) % processes.length),
      text: `A quorum replaces the silent primary: ${process} starts view ${view} at ${timeText(at)}.`,
    })),
};
