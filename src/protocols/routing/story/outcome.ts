/** How long the tables took, and what became of the packets. */
import { count, joined, listOf, roundedLength, timeText } from '../../../core/base/words.ts';
import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { networkOf } from './network.ts';
import { convergenceOf, packetsOf } from './work.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { routers } = networkOf(world);
  if (routers.length === 0) return { result: 'allowed', text: 'No router is running.' };
  const { from, until, reason } = convergenceOf(world, run);
  const { created, arrived, lost, looped } = packetsOf(world, run.trace);
  const stranded = until === undefined ? [] : routers.filter(({ route }) => route === null).map(({ id }) => id);
  const origin = from === 0 ? 'the start' : `the change at ${timeText(from)}`;
  const text = joined([
    until === undefined && `The tables have not converged: ${reason}`,
    until !== undefined && until > from && `The tables converged ${roundedLength(until - from)} after ${origin}.`,
    stranded.length > 0 && `${listOf(stranded)} ${stranded.length === 1 ? 'has' : 'have'} no route.`,
    created === 0
      ? 'No packet was sent.'
      : `${arrived} of ${count(created, 'packet')} arrived, and ${looped || 'none'} looped.`,
  ]);
  if (lost + looped + stranded.length > 0) return { result: 'allowed', text };
  return { result: arrived > 0 ? 'fine' : 'open', text };
}
