/** φ climbs with silence and falls with each heartbeat. Beside it: how long the silence usually is. */
import type { Micros, Pair, ProcessId, RunSoFar, Scene, World, XyChart, XyElement } from '../../toolkit.ts';
import {
  heightAt,
  inMs,
  isDown,
  pageAt,
  present,
  scanSince,
  seriesColor,
  stateIn,
  tiles,
  timeAxis,
} from '../../toolkit.ts';
import { type Accrual, detector, expectedOf, learntOf, windowSize } from '../algorithm/detector.ts';
import { chanceOf, phi } from '../algorithm/formula.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { type Course, levelText, scanCourses, subjectAt } from './courses.ts';
import { detectionTime, peakOf, summaryOf } from './summary.ts';

/** The height of the chart, in thresholds. */
const HEADROOM = 1.8;
/** φ can grow by about this much from one check to the next. */
const LEAST_HEADROOM = 4;
/** In heartbeats: the time in view, the part of it that is to come, and the part before a long silence. */
const PERIODS = { shown: 9, ahead: 1.5, heard: 4, most: 100 };
/** Points of the bell curve. */
const STEPS = 80;

const FORMULAS = { logistic: 'Akka’s formula: logistic.', exponential: 'Cassandra’s formula: exponential.' };

export function phiChart(world: World, { scenario, trace }: RunSoFar, isWhole = false): Scene {
  const { at } = world;
  const { subject, observer, toldSilence } = pairAt(at, { scenario, trace });
  const observers = scenario.processes.filter((id) => id !== subject);
  const state = stateIn(detector, world, observer);
  if (state === undefined) return { plots: [] };
  const { threshold, period } = state.options;
  const page = pageAt(at, scenario.duration, 60_000_000);
  const since = isWhole ? page.from : at - PERIODS.most * period;
  const courses = scanSince(scanCourses(scenario.processes, subject), trace, since);
  const course = present(courses[observers.indexOf(observer)], 'course of the observer');
  const { arrivals, suspicions } = course;
  const silence = toldSilence ?? course.silence;
  const heard = arrivals.at(-1) ?? since;
  const to = Math.max(PERIODS.shown * period, at + PERIODS.ahead * period);
  const from = Math.max(0, Math.min(to - PERIODS.shown * period, heard - PERIODS.heard * period));
  const isSummary = isWhole && at >= scenario.duration;
  const top = Math.max(HEADROOM * threshold, threshold + LEAST_HEADROOM);
  const marks: XyElement[] = [
    { rule: 'y', at: threshold, color: 'fault', label: `threshold: ${threshold}`, side: isWhole ? 'right' : 'above' },
    ...courses.flatMap((one, index) =>
      courseElements(one, seriesColor(index), at, courses.length > 1).slice(
        0,
        isSummary && courses.length === 1 ? 1 : 2,
      ),
    ),
    { dots: isWhole ? [] : arrivals.map((time) => [time, 0]), color: 'green', label: 'heartbeats arrive' },
    {
      dots: suspicions.filter(([time]) => time < at && !isDown(trace, subject, time)),
      color: 'fault',
      strong: isWhole,
      label: 'false suspicion',
    },
    ...(isSummary && suspicions.length === 0 ? peakElements(course) : []),
    ...(isWhole ? suspicions.flatMap((point) => noticedElements(point, detectionTime(trace, subject, point[0]))) : []),
    ...(!isWhole && arrivals.length > 0 && silence > 1.4 * period ? silenceElements(heard, at, 0.86 * top) : []),
  ];
  const main: XyChart = {
    x: isWhole ? timeAxis(page.from, page.to) : timeAxis(from, to),
    y: {
      title: `Suspicion φ${observers.length === 1 ? ` of ${observer}` : ''} that ${subject} has crashed`,
      from: 0,
      to: top,
    },
    marks,
    note: isSummary
      ? 'φ grows during a silence, and each heartbeat resets it to 0.'
      : isWhole
        ? `Silent for ${inMs(silence, 0)}. The usual gap between heartbeats is ${inMs(learntOf(state, subject).mean, 0)}.`
        : `φ = ${threshold}: only 1 in ${oddsOf(threshold)} heartbeat gaps should be this long.`,
  };
  return {
    cards: tiles([subject, ...observers], (id) =>
      id === subject ? `heartbeat every ${inMs(period, 0)}` : 'computes φ',
    ),
    caption: isSummary ? summaryOf(course, state, subject, trace, at) : undefined,
    plots: isWhole
      ? [main, ...(windowSize(state) <= 1 ? [arrivalsChart(course, main.x)] : [])]
      : [main, gapsChart(state, observer, subject, silence)],
  };
}

/** At the instant of a suspicion, the chart is about the two processes of its sentence. */
function pairAt(at: number, { scenario, trace }: RunSoFar) {
  const usual = subjectAt(scenario, at);
  const fresh = stepsIn('suspect', trace, { latest: scenario.processes.length }).filter(
    (one) => one.at === at && at < scenario.duration,
  );
  const told = fresh.findLast(({ detail }) => detail.process === usual) ?? fresh.at(-1);
  return {
    // After a pause, waiting heartbeats end the silence in the same instant.
    toldSilence: told && stepsIn('phi', trace, { events: told.id, latest: 1 })[0]?.detail.elapsed,
    subject: told?.detail.process ?? usual,
    observer: told?.process ?? scenario.processes.find((id) => id !== usual) ?? '',
  };
}

/** Each gap between heartbeats, with the two that led to the highest φ. */
function arrivalsChart(course: Course, x: XyChart['x']): XyChart {
  const { arrivals } = course;
  const gaps = arrivals.slice(1).map((at, index): Pair => [at, at - (arrivals[index] ?? at)]);
  const [peakAt] = peakOf(course);
  const short = gaps.findLast(([at]) => at < peakAt);
  const long = gaps.find(([at]) => at >= peakAt);
  const marks: XyElement[] = [{ dots: gaps }];
  if (short && long && short[1] < long[1])
    marks.push(
      { arrow: [short, long], color: 'now' },
      { dots: [short], color: 'now', strong: true, label: `short gap: ${inMs(short[1], 0)}`, side: 'below' },
      { dots: [long], color: 'now', strong: true, label: `long gap: ${inMs(long[1], 0)}`, side: 'above' },
    );
  const to = 1.45 * Math.max(1, ...gaps.map(([, gap]) => gap));
  return { x, y: { title: 'Gaps between heartbeats', unit: 'duration', from: 0, to }, marks, below: true };
}

function peakElements(course: Course): readonly XyElement[] {
  const peak = peakOf(course);
  return [
    { dots: [peak], color: seriesColor(0), strong: true, label: `highest: ${levelText(peak[1])}`, side: 'right' },
  ];
}

function noticedElements(point: Pair, delay: Micros | undefined): readonly XyElement[] {
  return delay === undefined
    ? []
    : [{ dots: [point], color: 'green', strong: true, label: `noticed after ${inMs(delay, 0)}`, side: 'right' }];
}

function silenceElements(heard: number, now: number, height: number): readonly XyElement[] {
  const corner: Pair = [heard, height];
  return [
    { curve: [[heard, 0], corner], color: 'green', dashed: true, label: 'last heartbeat', side: 'left' },
    { arrow: [corner, [now, height]], both: true, color: 'now', label: 'silence', side: 'below' },
  ];
}

function oddsOf(level: number): string {
  if (!Number.isInteger(level) || level > 11) return `10^${level}`;
  return `1${'0'.repeat(level % 3)}${['', ',000', ' million', ' billion'][Math.floor(level / 3)]}`;
}

function courseElements(
  { observer, points, suspicions }: Course,
  color: string,
  at: number,
  isNamed: boolean,
): readonly XyElement[] {
  const head: Pair = [at, points.at(-1)?.[1] ?? 0];
  const crossing = suspicions.at(-1);
  const curve: XyElement = { curve: [...points, head], color };
  // Of several curves, one that has left the chart is named where it passed the threshold.
  if (isNamed && crossing && head[1] > HEADROOM * crossing[1])
    return [curve, { dots: [crossing], color, strong: true, label: `${observer} suspects` }];
  const label = `${isNamed ? `${observer}: ` : ''}${levelText(head[1])}`;
  return [curve, { dots: [head], color, strong: true, label, side: 'right' }];
}

/** The gaps between heartbeats that an observer expects, by the formula that gives φ. */
function gapsChart(state: Accrual, observer: ProcessId, subject: ProcessId, silence: Micros): XyChart {
  const learnt = expectedOf(state, subject);
  const { model, acceptablePause } = state.options;
  const label = `usual${acceptablePause > 0 ? ' + pause' : ''}: ${inMs(learnt.mean, 0)}`;
  const usual = Math.max((model === 'exponential' ? 7 : 3.2) * learnt.mean, learnt.mean + 8 * learnt.deviation);
  const step = usual / STEPS;
  const chance = (time: Micros) => chanceOf(phi(model, time, learnt));
  const curve = Array.from(
    { length: STEPS + 1 },
    (_, index): Pair => [index * step, chance(index * step) - chance((index + 1) * step)],
  );
  const peak = Math.max(...curve.map(([, share]) => share));
  return {
    x: { title: 'gap', unit: 'duration', from: 0, to: Math.max(usual, 1.1 * silence) },
    y: { title: `Gaps that ${observer} expects`, unit: 'none', from: 0, to: 1.4 * peak },
    marks: [
      { curve, color: 'green', filled: true },
      { dots: [[learnt.mean, heightAt(curve, learnt.mean)]], color: 'green', label },
      { rule: 'x', at: silence, color: 'now', label: `silent for ${inMs(silence, 0)}`, side: 'left' },
    ],
    note: model === 'normal' ? `Standard deviation: ${inMs(learnt.deviation, 0)}.` : FORMULAS[model],
    minor: true,
  };
}
