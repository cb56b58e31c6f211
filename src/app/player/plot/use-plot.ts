/** A run's plot, which workers fill in. */

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import * as strings from '#strings/plot.ts';
import { clamp } from '../../../core/base/geometry.ts';
import { memoize } from '../../../core/base/memoize.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { formatProblems } from '../../../core/scenario/problems.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded } from '../../../protocols/loading.ts';
import { publishedFor } from '../../../protocols/ready-plots.ts';
import { derived, type Job, useDerived } from '../../../scheduling/derived.ts';
import { throttleToFrames } from '../../../scheduling/frame-loop.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { keepDots, knownDots, planPlot, seedsAfter } from '../../../story/plot/plot.ts';
import { isComplete, type Plot } from '../../../story/plot/plot-data.ts';
import { tellPlot } from '../../../story/plot/tell-plot.ts';
import { PROTOCOL, SCENARIO } from '../../../story/plot/variants.ts';
import { ask } from '../background/ask.ts';

export interface ShownPlot {
  readonly plot: Result<Plot, string>;
  readonly isRunning: boolean;
}

const REDRAW_MS = 100;
/** Enough open questions for all workers. */
const PARALLEL = 4;
/** The seeds that a row gets at a time: one at first, so that dots show soon, and then up to this many. */
const MAX_BATCH = 16;

/** Each stop is a new object, so that its result is not taken for that of an earlier one. */
const stopOf = memoize((_: object) => createStore<{ readonly stop?: object }>(() => ({})));
const NO_RUN = {};

export function setStopped(run: Simulation, isStopped: boolean): void {
  stopOf(run).setState(isStopped ? { stop: {} } : {}, true);
}

/** `run` has ended. undefined until its plot is planned. */
export function usePlot(run: Simulation | undefined): ShownPlot | undefined {
  const { stop } = useStore(stopOf(run ?? NO_RUN));
  return useDerived(run && plotOf(run, stop));
}

const plotOf = derived(
  async ({ signal, onPartial }: Job<ShownPlot>, run: Simulation, stop: object | undefined): Promise<ShownPlot> => {
    const { vary = {} } = run.scenario.plot ?? {};
    const problems = await loadFor(...(vary[SCENARIO] ?? []), ...(vary[PROTOCOL] ?? []));
    const planned =
      problems.length > 0
        ? fail(formatProblems(problems))
        : await schedule(planPlot(run, loaded), { signal, priority: 'high' });
    if (!planned.ok) return { plot: planned, isRunning: false };
    const plan = planned.value;
    let plot: Plot = { ...plan, dots: plan.variants.map((one) => knownDots(plan, one)), published: publishedFor(run) };
    const show = () => onPartial({ plot: ok(plot), isRunning: true });
    const showSoon = throttleToFrames(show, () => REDRAW_MS);
    const waiting = stop ? [] : [...plan.variants.entries()];
    const work = async () => {
      for (let next = waiting.shift(); next; next = waiting.shift()) {
        const [index, variant] = next;
        const known = plot.dots[index] ?? [];
        const seeds = seedsAfter(known, plan.spec.seeds).slice(0, clamp(known.length >> 1, 1, MAX_BATCH));
        if (seeds.length === 0) continue;
        const more = await ask(
          begin(variant.scenario, variant.protocol),
          'dots',
          { seeds, metrics: plan.metrics },
          { signal },
        );
        plot = { ...plot, dots: plot.dots.with(index, keepDots(plan, variant, [...known, ...more])) };
        showSoon();
        waiting.push(next);
      }
    };
    if (!stop && !isComplete(plot)) show();
    await Promise.all(Array.from({ length: PARALLEL }, work));
    return { plot: ok(plot), isRunning: false };
  },
);

export function plotSentence(shown: ShownPlot | undefined): string {
  if (shown === undefined) return '';
  const { plot, isRunning } = shown;
  if (!plot.ok) return strings.cannotPlot;
  if (isRunning) return strings.running(plot.value.variants.length * plot.value.spec.seeds);
  return plot.value.dots.every(({ length }) => length > 0) ? tellPlot(plot.value) : strings.stoppedEarly;
}
