/** Why a changed setting has its effect on this run. */
import { roundedLength } from '../../../core/base/words.ts';
import { scanned } from '../../../core/model/trace/scan.ts';
import { type FinishedRun, isOriginal, type SettingChange } from '../../../core/sim/define.ts';
import { limitsIn, scanRoundTrips } from '../figures/round-trips.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace, world } = run;
  if (!isOriginal(scenario)) return undefined;
  const { bound, timeout } = limitsIn(world);
  const oldBound = limitsIn(before.world).bound;
  if (change.name === 'network.delay' && bound !== oldBound)
    return `The timeout is 2d + r, so it follows the delay: ${roundedLength(bound)} instead of ${roundedLength(oldBound)}.`;
  if (change.name !== 'model.timing') return undefined;
  const trips = scanned(scanRoundTrips(), trace);
  const slowest = trips.reduce((most, { took = 0 }) => Math.max(most, took), 0);
  if (slowest === 0) return undefined;
  if (change.now === 'synchronous')
    return slowest <= timeout
      ? `Delays now have a bound: the slowest reply takes ${roundedLength(slowest)}, within the timeout of ${roundedLength(bound)}.`
      : undefined;
  const isHeldUp = scenario.faults.some(
    (one) => one.kind !== 'crash' && !(one.kind === 'pause' && (one.until ?? Infinity) - one.at < timeout / 3),
  );
  if (isHeldUp || slowest <= timeout || scenario.model.service) return undefined;
  const when = change.now === 'asynchronous' ? 'Delays' : 'Until the network stabilizes, delays';
  return `${when} have no bound: a reply takes up to ${roundedLength(slowest)}, but the timeout is ${roundedLength(bound)}.`;
}
