/** The monitor replaces a silent primary. */
import { timeText } from '../../../core/base/words.ts';
import type { Tolerance } from '../../../core/sim/define.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('promote', trace).flatMap(({ id, at, process, detail }) => {
      const former = lastStep('suspect', trace.prefix(id))?.detail.process;
      return former
        ? {
            at,
            process,
            without: [former],
            text: `At ${timeText(at)}, ${process} promotes the backup ${detail.process} in place of ${former}.`,
          }
        : [];
    }),
};
