/** Both sides of the trade: the delay of the call, and the use of the line. */

import { say } from '#say';
import { type EndedRun, meanOf, type OutcomeTelling, roundedLength, type World } from '../../toolkit.ts';
import { hasCircuits, mayUseSlot, switchIn } from '../algorithm/switch.ts';
import { callDelays, fileTimes, journeysIn } from './journeys.ts';
import { utilizationOf } from './work.ts';

export function outcome(world: World, { trace }: EndedRun): OutcomeTelling {
  const state = switchIn(world);
  const journeys = journeysIn(trace);
  const delays = callDelays(journeys)
    .map(([, delay]) => delay)
    .sort((a, b) => a - b);
  const [least] = delays;
  if (least === undefined) return { result: 'open', text: 'No packet of the call has arrived.' };
  const shortest = roundedLength(least);
  const longest = roundedLength(delays.at(-1) ?? least);
  const delay = shortest === longest ? say`was always ${longest}` : say`varied from ${shortest} to ${longest}`;
  const mean = meanOf(fileTimes(journeys, state.options.burst));
  const files = mean !== undefined ? say`, and a file took ${roundedLength(mean)} on average` : '';
  const use = say`${Math.round(100 * utilizationOf(world, trace))} % of the line’s slots were used${files}.`;
  return {
    result: 'fine',
    title: 'Delay and utilization',
    text: say`${hasCircuits(state) ? say`On its own circuit` : say`In the shared queue`}, the call’s delay ${delay}. ${use}`,
    assumes: [mayUseSlot],
    plain: say`The call’s delay ${delay}. ${use}`,
    isKey: true,
  };
}
