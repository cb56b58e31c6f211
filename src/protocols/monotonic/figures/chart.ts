/** One job on both clocks of its process, and how far all clocks are from true time. */

import type { Pair, RunSoFar, Scene, World, XyChart, XyElement } from '../../toolkit.ts';
import { clocksScene, courseOf, heightAt, pointAt, stateIn, tiles, timeAxis } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { measureProcess } from '../algorithm/process.ts';
import { durationText, hasDrifted, isMismeasured, trueLength } from '../story/tell.ts';

/** Jobs in view, and how many of them are still to come. */
const JOBS = 5;
const AHEAD = 1.2;
/** A smaller correction cannot be seen, µs. */
const LEAST_JUMP = 10_000;

/** Of the process whose clock was last set during a job, else of the first worker. */
export function durationsChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const [source = '', worker = source] = scenario.processes;
  const length = stateIn(measureProcess, world, worker)?.options.job ?? 1;
  const to = Math.max(JOBS * length, world.at + AHEAD * length);
  const from = to - JOBS * length;
  const process =
    stepsIn('measured', trace, { since: from }).findLast(({ at, detail }) => at >= from && isMismeasured(detail))
      ?.process ?? worker;
  const course = courseOf(trace, process, world.at, from);
  const wall = course.map(({ at, error }): Pair => [at, at + error]);
  const steady = course.map(({ at, monotonic }): Pair => [at, monotonic]);
  const readings = [wall, steady].flatMap((curve) => [
    heightAt(curve, from),
    ...curve.filter(([at]) => at >= from).map(([, reading]) => reading),
  ]);
  const range = { from: Math.min(...readings), to: Math.max(to, ...readings) + length };
  const [job] = stepsIn('measured', trace, { process, latest: 1 });
  const isDrifted = job !== undefined && !isMismeasured(job.detail) && hasDrifted(trace, job);
  const clock = (title: string, curve: readonly Pair[], took: number, color: string): XyChart => {
    const marks: XyElement[] = [{ curve }];
    if (job !== undefined) {
      const began = job.at - trueLength(trace, job);
      const end = heightAt(curve, job.at);
      marks.push(...jobElements([began, end - took], [job.at, end], isDrifted ? 'fault' : color, isDrifted));
    }
    return {
      x: { ...timeAxis(from, to), title: 'true time' },
      y: { title, unit: 'duration', ...range },
      marks: [...marks, ...jumpsOf(curve)],
    };
  };
  return {
    cards: tiles(scenario.processes, (id) => (id === source ? '' : 'times its jobs')),
    plots: [
      clock(
        `Time-of-day clock of ${process}`,
        wall,
        job?.detail.wall ?? 0,
        job && isMismeasured(job.detail) ? 'fault' : 'green',
      ),
      clock(`Monotonic clock of ${process}`, steady, job?.detail.monotonic ?? 0, 'green'),
    ],
  };
}

function jobElements(start: Pair, end: Pair, color: string, isDrifted: boolean): readonly XyElement[] {
  const corner: Pair = [end[0], start[1]];
  const took = end[1] - start[1];
  return [
    { span: [start[0], end[0]], label: isDrifted ? `job: really ${durationText(end[0] - start[0])}` : 'job' },
    { curve: [start, corner], color, dashed: true },
    { arrow: [corner, end], color, strong: true, label: durationText(took), side: 'right' },
    { dots: [start], color, label: `start: ${durationText(start[1])}`, side: took < 0 ? 'above' : 'below' },
    { dots: [end], color, label: `end: ${durationText(end[1])}`, side: took < 0 ? 'below' : 'above' },
  ];
}

function jumpsOf(curve: readonly Pair[]): readonly XyElement[] {
  return curve.flatMap((point, index): XyElement[] => {
    const before = curve[index - 1] ?? point;
    const by = point[1] - before[1];
    if (before[0] !== point[0] || Math.abs(by) <= LEAST_JUMP) return [];
    return [{ arrow: [before, point], color: 'now', label: by > 0 ? 'set forward' : 'set back', side: 'left' }];
  });
}

export function clocksChart(world: World, run: RunSoFar): Scene {
  const scene = clocksScene(world, run, ({ id: process }, { since, course, color }) => {
    const dots = stepsIn('adjust', run.trace, { process, since }).map(
      ({ at }): Pair => [at, pointAt(course, at).error],
    );
    return { marks: [{ dots, color, label: 'corrected', side: 'below' }] };
  });
  return { ...scene, caption: clocksCaption(world, run) };
}

function clocksCaption({ processes }: World, { trace }: RunSoFar): string {
  const [last] = stepsIn('adjust', trace, { latest: 1 });
  if (last === undefined)
    return 'Each line shows how far a time of day is from true time. No clock has been corrected yet.';
  const {
    process,
    detail: { by },
  } = last;
  const drift = processes.find(({ id }) => id === process)?.clock.drift ?? 0;
  const lead =
    drift * by < 0
      ? `The time of day of ${process} runs ${Math.abs(drift) / 10_000} % ${drift > 0 ? 'fast, so corrections set it back' : 'slow, so corrections set it forward'}.`
      : `Each correction makes the time of day of ${process} jump.`;
  const job = stepsIn('measured', trace, { process, since: last.at }).find(({ id }) => id > last.id)?.detail;
  return job && isMismeasured(job)
    ? `${lead} Across the last jump, a job of ${durationText(job.monotonic)} seemed to take ${durationText(job.wall)}.`
    : `${lead} A duration that is measured across such a jump is wrong.`;
}
