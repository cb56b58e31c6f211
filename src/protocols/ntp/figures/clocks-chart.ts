/** The clocks, and what the corrections do to them. */

import { amount, clocksScene, type RunSoFar, type Scene, type World, type XyElement } from '../../toolkit.ts';
import { correctionsIn, errorText, type Judged, NOTICEABLE, spoils } from '../story/corrections.ts';
import { worstClient } from '../story/outcome.ts';

export function clocksChart(world: World, run: RunSoFar): Scene {
  const shown: Judged[] = [];
  const scene = clocksScene(world, run, ({ id }, { since, color }) => {
    const corrections = correctionsIn(run.trace, { process: id, since }).filter(({ at }) => at >= since);
    shown.push(...corrections);
    const largest = largestOf(corrections);
    const marks: XyElement[] = [
      {
        dots: corrections.map(({ at, before }) => [at, before] as const).reverse(),
        color,
        label: 'NTP corrects',
        side: 'above',
      },
    ];
    if (largest?.mode === 'slew' && isLarge(largest)) {
      const label = `slewing: the clock runs ${largest.by < 0 ? 'slower' : 'faster'}`;
      marks.push({ dots: [[largest.at, largest.before]], color, strong: true, label, side: 'right' });
    }
    return { marks };
  });
  return { ...scene, caption: captionOf(shown, world, run) };
}

function largestOf(corrections: readonly Judged[]): Judged | undefined {
  return corrections.toSorted((a, b) => Math.abs(b.by) - Math.abs(a.by))[0];
}

function isLarge({ by }: Judged): boolean {
  return Math.abs(by) > 3 * NOTICEABLE;
}

function captionOf(corrections: readonly Judged[], world: World, { scenario }: RunSoFar): string | undefined {
  const worst = worstClient(world);
  if (worst === undefined) return undefined;
  const now = `The clock of ${worst.id} is now ${errorText(worst.error)}.`;
  const largest = largestOf(corrections);
  if (largest === undefined) return `${now} NTP has not corrected it.`;
  if (!isLarge(largest)) {
    const drifts = scenario.faults.some(({ kind, at }) => kind === 'drift' && at < largest.at);
    const rule = drifts
      ? 'NTP pulls a drifting clock back in each round, and between rounds it drifts off again.'
      : 'NTP corrects the clock a little in each round.';
    return `${rule} Before the largest correction, ${largest.process} was ${errorText(largest.before)}.`;
  }
  const { process, before, after, by, mode } = largest;
  const was = `The clock of ${process} was ${errorText(before)}.`;
  if (spoils(largest)) return `${was} NTP measured a wrong offset, and moved it toward ${errorText(after)}.`;
  const rest =
    worst.id === process && worst.error * Math.sign(before) > NOTICEABLE
      ? ` It is still ${errorText(worst.error)}.`
      : '';
  if (mode === 'slew')
    return `${was} NTP slews it: the clock runs a little ${by < 0 ? 'slower' : 'faster'} for a while, so that it need not jump.${rest}`;
  return `${was} NTP steps it, instead of slewing it: it jumps ${by < 0 ? `back by ${amount(-by)}, and shows the same times twice` : `forward by ${amount(by)}`}.`;
}
