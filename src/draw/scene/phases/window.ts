/** Chooses the bands to show, if a run has too many or they do not fit. */

import { greatest, sum } from 'd3';
import { sendsHitBy } from '../../../core/model/trace/fault-hits.ts';
import { isSlide } from '../../../story/moments/fit.ts';
import { originOf } from '../../../story/origin.ts';
import { isPreparedSlide } from '../input/scene-input.ts';
import type { Band } from './bands.ts';
import { BRIEF_BANDS } from './essentials.ts';
import { mayShowBand, type Story } from './story.ts';

/** The author of a gallery run has seen its bands, and chosen them. */
const MAX_PREPARED_BANDS = 10;
/** So many faults keep their bands. */
const MAX_FAULTS = 2;

export function mostBands({ input }: Story): number {
  return isSlide(input.run, input.world.at) ? MAX_PREPARED_BANDS : BRIEF_BANDS;
}

/** First those of the focus, of the user's faults and of what travels, then earlier ones that no later band repeats, then later ones. */
export function windowOf<Sized extends { readonly index: number; readonly width: number }>(
  story: Story,
  room: number,
  measure: (band: Band) => Sized,
): readonly Sized[] {
  const shown: Sized[] = [];
  const add = (index: number): boolean => {
    if (shown.some((need) => need.index === index)) return true;
    const band = shown.length < mostBands(story) ? story.whole[index] : undefined;
    const need = band && (index === 0 || mayShowBand(story, band)) ? measure(band) : undefined;
    if (need === undefined || (shown.length > 0 && sum([...shown, need], ({ width }) => width) > room)) return false;
    shown.push(need);
    return true;
  };
  const first = [story.wanted, resultBands(story), faultBands(story), busyBands(story), story.context];
  for (const index of first.flat()) add(index);
  const last = Math.max(0, ...shown.map(({ index }) => index));
  const isRepeated = (index: number) => shown.some((one) => one.index > index && isRetry(story, one.index, index));
  for (let index = last; isRepeated(index) || add(index); index -= 1);
  for (let index = last; add(index); index += 1);
  return shown.sort((a, b) => a.index - b.index);
}

/** The bands that are left out because this one is the next that repeats them. */
export function foldedInto(story: Story, index: number, shown: readonly number[]): readonly number[] {
  const twins = story.bands.slice(0, index).flatMap((band) => (isRetry(story, index, band.index) ? band.index : []));
  return twins.slice(twins.findLastIndex((one) => shown.includes(one)) + 1);
}

/** The later band sends the same words on the same links, and nothing came of the earlier one. */
function isRetry({ bands }: Story, later: number, earlier: number): boolean {
  const [one, other] = [bands[later], bands[earlier]];
  if (one === undefined || other === undefined || one.title !== other.title || one.round !== other.round) return false;
  const sent = ({ arrows }: Band) => arrows.map(({ from, to, says }) => `${from} ${to} ${says}`).join();
  const hasResult = other.stops.some(({ kind, badges }) => kind === 'status' || badges.length > 0);
  return one.arrows.length > 0 && !hasResult && sent(one) === sent(other);
}

/** An outcome is about what each process has come to, so it has the band of each one's last coloured result. */
function resultBands({ input, stops, lanes }: Story): readonly number[] {
  if (input.moment === undefined || input.moment.event !== undefined) return [];
  const results = stops.filter(({ badges }) => badges.some(({ tone }) => tone !== undefined));
  return lanes.flatMap((id) => results.findLast(({ process }) => process === id)?.band ?? []).sort((a, b) => b - a);
}

/** Those of the faults that bear on the sentence, and of the user's latest fault. */
function faultBands({ input: { run, about, world }, bands, stops }: Story): readonly number[] {
  const { ownFaults } = originOf(run);
  const timeOf = (index: number) => run.scenario.faults[index]?.at ?? 0;
  const latest = greatest(
    ownFaults.filter((index) => timeOf(index) <= world.at),
    timeOf,
  );
  const found = [...about.faults.map(({ index }) => index).reverse(), latest ?? -1].flatMap((index) => {
    const fault = run.scenario.faults[index];
    if (fault !== undefined && 'process' in fault) {
      const isOwn = ({ kind, process, at }: Story['stops'][number]) =>
        kind === 'status' && process === fault.process && at >= fault.at;
      return stops.find(isOwn)?.band ?? [];
    }
    const [send] = sendsHitBy(run.trace, index);
    return bands.find(({ arrows }) => arrows.some((one) => one.send.id === send))?.index ?? [];
  });
  return [...new Set(found)].slice(0, MAX_FAULTS);
}

/** Those with a message on its way, the latest first. */
function busyBands({ input, bands }: Story): readonly number[] {
  if (isPreparedSlide(input)) return [];
  const sends = new Set(input.world.drawnFlights.map(({ send }) => send));
  return bands.flatMap(({ index, arrows }) => (arrows.some(({ send }) => sends.has(send.id)) ? index : [])).reverse();
}
