/** A circuit breaker keeps requests from a failing server. */
import { timeText } from '../../../core/base/words.ts';
import type { Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('breaker', trace)
      .filter(({ detail }) => detail.phase === 'open')
      .map(({ at, process, detail: { server } }) => ({
        at,
        process,
        without: [server],
        text: `The breaker for ${server} opens at ${timeText(at)}, so ${process} avoids that server.`,
      })),
};
