/** Why the count stays right: request numbers and the disk. */

import { hasWipe } from '../../common/has-wipe.ts';
import { reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export const tolerance: Tolerance = {
  despite: ['reply-before-writing'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    {
      provided: ({ scenario, later, until }) =>
        !hasWipe(scenario.faults) && later('acknowledged').some(({ at }) => at > until),
    },
    when({ on: 'crash', process: 0, unless: 'any flaw' }).tolerated(({ process }) => strings.writesFirst(process)),
    when({ on: 'crash', process: 1 }).tolerated(({ process }) => strings.keepsNumber(process)),
  ]),
};
