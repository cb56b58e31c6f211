/** Silence starts an election. */
import { timeText } from '../../../core/base/words.ts';
import type { Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('suspect', trace).map(({ at, process, detail: { leader } }) => ({
      at,
      process,
      without: [leader],
      text: `${process} gets no answer from its leader ${leader}, and starts an election at ${timeText(at)}.`,
    })),
};
