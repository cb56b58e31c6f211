/** Any worker can do any task. */
import { timeText } from '../../../core/base/words.ts';
import type { Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('fail', trace).map(({ at, process, detail: { worker } }) => ({
      at,
      process,
      without: [worker],
      text: `${process} marks ${worker} as failed at ${timeText(at)}, and any other worker can do its tasks.`,
    })),
};
