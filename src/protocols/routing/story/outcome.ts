/** How long the tables took, and what became of the packets. */
import { say } from '#say';
import type { EndedRun, OutcomeTelling, Risk, World } from '../../toolkit.ts';
import { count, joined, listOf, roundedLength, statesIn, timeText } from '../../toolkit.ts';
import { router } from '../algorithm/router.ts';
import { networkOf } from './network.ts';
import { convergenceOf, packetsOf } from './work.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { routers } = networkOf(world);
  if (routers.length === 0) return { result: 'allowed', text: 'No router is running.' };
  const { from, until, reason } = convergenceOf(world, run);
  const { created, arrived, lost, looped } = packetsOf(world, run.trace);
  const stranded = until === undefined ? [] : routers.filter(({ route }) => route === null).map(({ id }) => id);
  const origin = from === 0 ? 'the start' : say`the change at ${timeText(from)}`;
  const text = joined([
    until === undefined && say`The tables have not converged: ${reason}`,
    until !== undefined && until > from && say`The tables converged ${roundedLength(until - from)} after ${origin}.`,
    stranded.length > 0 && say`${listOf(stranded)} ${stranded.length === 1 ? 'has' : 'have'} no route.`,
    created === 0
      ? 'No packet was sent.'
      : say`${arrived} of ${count(created, 'packet')} arrived, and ${looped || 'none'} looped.`,
  ]);
  if (lost + looped + stranded.length > 0) return { result: 'allowed', text };
  return { result: arrived > 0 ? 'fine' : 'open', text, risk: riskIn(world) };
}

function riskIn(world: World): Risk | undefined {
  const all = statesIn(router, world).map(({ options }) => options);
  const timeout = Math.min(...all.map((options) => options.timeout));
  if (all.every(({ interval }) => interval[1] <= timeout)) return undefined;
  const text = say`Updates can be further apart than the timeout of ${roundedLength(timeout)}, so a router can forget a working route.`;
  return { text, damage: 'packet-dropped' };
}
