/** What the numbers of a whole run say. */

import { recentStamps } from '../../common/stamped-events.ts';
import { wrongOrder } from '../../common/stamped-story.ts';
import { forgottenClock } from '../../common/stamped-tolerance.ts';
import type { EndedRun, OutcomeTelling, World } from '../../toolkit.ts';
import * as strings from '../strings.ts';

/** A broken claim overrules this. */
export function outcome(_: World, run: EndedRun): OutcomeTelling | undefined {
  if (recentStamps(run.trace).length === 0) return undefined;
  return (
    wrongOrder(run) ?? { result: 'fine', text: strings.causesAreSmaller, risk: forgottenClock(run, strings.lostDisk) }
  );
}
