/** How far the worst client’s clock is off at the end, and why. */

import { say, type Words } from '#say';
import type { OutcomeTelling, ProcessState, RunSoFar, World } from '../../toolkit.ts';
import { amount, joined, stateIn, tellObstacles, timeText } from '../../toolkit.ts';
import { ntpProcess } from '../algorithm/machine.ts';
import { delayOf, isMajority, isSlewed, offsetOf } from '../algorithm/state.ts';
import {
  causeOf,
  correctionsIn,
  errorText,
  isSlewing,
  type Judged,
  NOTICEABLE,
  serversIn,
  spoils,
} from './corrections.ts';

/** The clock of a crashed host runs on, so it counts too. */
export function worstClient(world: World): (ProcessState & { readonly error: number }) | undefined {
  return world.processes
    .slice(serversIn(world).length)
    .map((one) => ({ ...one, error: one.clock.reading - world.at }))
    .sort((a, b) => Math.abs(b.error) - Math.abs(a.error))[0];
}

export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling | undefined {
  const worst = worstClient(world);
  if (worst === undefined) return undefined;
  const { id, error, status } = worst;
  const safe = say`At the end, the clock of ${id} is ${errorText(error)}.`;
  const title = error === 0 ? 'The clock is right' : `${amount(Math.abs(error))} off`;
  const assumes = [offsetOf, delayOf, isMajority];
  const told = (result: OutcomeTelling['result'], ...more: (Words | undefined)[]) => ({
    result,
    title,
    safe,
    text: joined([safe, ...more]),
    assumes,
    plain: safe,
  });
  const all = correctionsIn(trace);
  const last = all.findLast(({ process }) => process === id);
  const isOff = Math.abs(error) > NOTICEABLE;
  // If no client runs, the account says so.
  const othersRun = world.processes.slice(serversIn(world).length).some((one) => one.status === 'up');
  if (isOff && status !== 'up') return told('allowed', othersRun ? tellObstacles(world, undefined, [id]) : '');
  if (last === undefined) return { ...told(status === 'up' ? 'open' : 'fine', 'It was never corrected.'), assumes: [] };
  const bound = say`the ±${amount(last.half)} that the network delay leaves uncertain`;
  const standing = say`That is ${Math.abs(error) > last.half ? 'more than' : 'within'} ${bound}.`;
  const isAsLeft = Math.abs(error - last.after) <= Math.abs(error) / 5;
  if (isOff && isAsLeft) return told('allowed', causeOf(last, trace) ?? standing);
  const drifted = ((stateIn(ntpProcess, world, id)?.options.tolerance ?? 0) * (world.at - last.at)) / 1_000_000;
  const isUnexpected = Math.abs(error) > NOTICEABLE + drifted;
  const faults = scenario.faults.filter((fault) => 'process' in fault && fault.process === id && fault.at < world.at);
  const drifts = faults.some(
    (fault) => fault.kind === 'drift' && fault.ppm !== 0 && (fault.until ?? Infinity) >= world.at,
  );
  const hasJumped = faults.some(({ kind, at }) => kind === 'skew' && at > last.at);
  if (isUnexpected && drifts && !hasJumped)
    return {
      ...told('allowed', 'It drifts, and NTP here corrects only its offset, not its rate.'),
      assumes: [...assumes, isSlewed],
      isKey: true,
    };
  const spoiled = all.findLast(spoils);
  if (spoiled !== undefined)
    return {
      ...told('allowed', tellSpoiled(spoiled), causeOf(spoiled, trace)),
      plain: say`${safe} ${tellSpoiled(spoiled)}`,
    };
  if (isUnexpected)
    return told(
      'open',
      isSlewing(world, id) ? 'A correction is still under way.' : say`Its last correction was at ${timeText(last.at)}.`,
    );
  // Slewing takes time, so only the end shows it.
  return {
    ...told('fine', Math.abs(error) > last.half ? '' : standing),
    isKey: serversIn(world).length === 1 && last.mode === 'slew',
  };
}

function tellSpoiled({ at, process, after, mode }: Judged): Words {
  return say`At ${timeText(at)}, ${process} ${mode === 'step' ? say`set its clock to` : say`steered its clock toward`} ${errorText(after)}.`;
}
