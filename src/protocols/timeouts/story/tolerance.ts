/** Which delays a timeout allows. */
import { type Fault, msText, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { timeoutIn } from './work.ts';

const TIMER_FAULTS: readonly Fault['kind'][] = ['crash', 'wipe', 'pause', 'snooze', 'drift'];

export const tolerance: Tolerance = {
  despite: ['timeout-means-failure'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    {
      // A fault at a client can stop or shift its timer, so that a missing report proves nothing.
      provided: ({ scenario: { faults, clients } }) =>
        !faults.some((one) => 'process' in one && TIMER_FAULTS.includes(one.kind) && clients.includes(one.process)),
    },
    when({ on: ['delay', 'pause'] })
      .and(({ arrivals, received, process, until, world, trace, steps }) => {
        const late = [...arrivals, ...received().filter(({ to, at }) => to === process && at === until)];
        const since = Math.min(...late.map(({ send }) => trace.at(send)));
        const end = (late.at(-1)?.at ?? Infinity) + timeoutIn(world);
        return end <= world.at && !steps('report').some(({ at }) => since <= at && at <= end);
      })
      .tolerated(({ world }) => strings.stillInTime(msText(timeoutIn(world)))),
  ]),
};
