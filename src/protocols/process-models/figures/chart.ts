/** The count in memory and on disk over time. A crash cuts a hole into the first, and leaves the second. */

import type { Pair, RunSoFar, Scene, World, XyElement } from '../../toolkit.ts';
import { outagesOf, pageAt, tiles, timeAxis, timeText } from '../../toolkit.ts';
import { lastStep, stepAt, stepsIn } from '../algorithm/messages.ts';
import { lostAt } from '../story/counts.ts';
import * as strings from '../strings.ts';

/** So much of a longer run is in view, µs. */
const SPAN = 6_000_000;
/** Steps before the view that are read too. The disk lags behind by fewer. */
const LEAD_IN = 10;
/** After this long without an answer, the last one is marked, µs. */
const SILENCE = 300_000;

export function countsChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const [server = '', client = ''] = scenario.processes;
  const { from, to } = pageAt(world.at, scenario.duration, SPAN);
  const memory: Pair[] = [];
  const disk: Pair[] = [];
  const lies: Pair[] = [];
  let highest = 0;
  const start = Math.max(
    0,
    ...(['load', 'add'] as const).flatMap(
      (name) => stepsIn(name, trace, { latest: LEAD_IN, events: trace.countAt(from) })[0]?.id ?? [],
    ),
  );
  for (let id = start; id < trace.length; id += 1) {
    if (trace.kind(id) === 'crash' && trace.lane(id) === 0) memory.push([trace.at(id), 0]);
    const step = stepAt(trace, id);
    if (step === undefined) continue;
    const point: Pair = [step.at, step.detail.count];
    if (step.name === 'load' || step.name === 'add') {
      memory.push(point);
      highest = Math.max(highest, step.detail.count);
    }
    if (step.name === 'load' || step.name === 'flush' || (step.name === 'add' && step.detail.written)) disk.push(point);
    if (step.name === 'acknowledged' && step.detail.count > highest && step.at >= from) lies.push(point);
  }
  const inMemory = stairs(memory, from, world.at);
  // Memory and disk differ only through a crash or a late write.
  const isAboutLies =
    lies.length > 0 &&
    lastStep('flush', trace) === undefined &&
    outagesOf(trace, server, world.at).every(({ kind }) => kind !== 'crash');
  const counts: XyElement[] = isAboutLies
    ? [{ curve: inMemory, color: 'now', label: strings.trueCount, side: 'above' }]
    : [
        { curve: stairs(disk, from, world.at), filled: true, color: 'green', label: strings.onDisk, side: 'below' },
        { curve: inMemory, strong: true, color: 'now', label: strings.inMemory, side: 'above' },
      ];
  const marks: XyElement[] = [...counts, { dots: lies, color: 'fault', strong: true, label: strings.toldTo(client) }];
  const answer = lastStep('acknowledged', trace);
  if (answer && world.at - answer.at > SILENCE) {
    const label = strings.lastAnswer(timeText(answer.at));
    marks.push({ dots: [[answer.at, answer.detail.count]], color: 'fault', label, side: 'left' });
  }
  const load = lastStep('load', trace);
  if (load && load.at > from) {
    const { count } = load.detail;
    marks.push(...lossElements(load.at, count, lostAt(load, trace), memory));
    marks.push({
      dots: [[load.at, count]],
      strong: true,
      color: 'green',
      label: strings.readsDisk(count),
      side: 'right',
    });
  }
  return {
    cards: tiles([client, server], (id) => (id === server ? strings.keepsTheCount : '')),
    plots: [{ x: timeAxis(from, to), y: { title: strings.countOf(server, client), unit: 'count', from: 0 }, marks }],
  };
}

/** From the acknowledged count at the crash down to the count of the restart. */
function lossElements(at: number, count: number, lost: number, memory: readonly Pair[]): readonly XyElement[] {
  if (lost <= 0) return [];
  const top: Pair = [at, count + lost];
  const crash = memory.findLast(([time]) => time < at)?.[0] ?? at;
  return [
    { curve: [[crash, count + lost], top], color: 'fault', dashed: true },
    { arrow: [top, [at, count]], color: 'fault', strong: true },
    { dots: [[crash, count + lost]], color: 'fault', strong: true, label: strings.additionsLost(lost) },
  ];
}

/** Each value lasts until the next. */
function stairs(points: readonly Pair[], from: number, now: number): readonly Pair[] {
  return points.flatMap(([at, value], index): Pair[] => {
    const until = points[index + 1]?.[0] ?? now;
    return until < from
      ? []
      : [
          [Math.max(at, from), value],
          [until, value],
        ];
  });
}
