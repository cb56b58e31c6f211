/** How long each timer really took, and what the clock read when it fired. */
import type { ProcessId, RunSoFar, Scene, Trace, TrueTime, World, XyElement } from '../../toolkit.ts';
import {
  lengthText,
  listOf,
  outagesOf,
  pageAt,
  statesIn,
  tiles,
  timeAxis,
  timeText,
  withStatus,
} from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { driftProcess } from '../algorithm/process.ts';

const TIMERS_IN_VIEW = 10;
/** A timer that is off by a smaller share of its length looks right. */
const VISIBLE = 0.02;

type Timer = ReturnType<typeof timersOf>[number];

export function timersChart(world: World, { scenario: { processes, duration, faults }, trace }: RunSoFar): Scene {
  const interval = statesIn(driftProcess, world)[0]?.options.interval ?? 1;
  const { from, to } = pageAt(world.at, duration, TIMERS_IN_VIEW * interval);
  const timers = processes.flatMap((id) => timersOf(trace, id, from));
  const marks = timers.flatMap(({ process, at, took, wall, followsOutage, isRight }, index): XyElement[] => {
    const y = processes.indexOf(process);
    const color = Math.abs(took - interval) < VISIBLE * interval ? 'grey' : took < interval ? 'now' : 'fault';
    // In a narrow box, the first of equal timers has its label outside.
    const isNew = timers[index - 1]?.process !== process || seconds(timers[index - 1]?.took ?? 0) !== seconds(took);
    const bar: XyElement = { bar: [at - took, at], y, color, label: seconds(took), side: isNew ? 'below' : undefined };
    const label = `at ${seconds(at)} its clock reads ${seconds(wall)}`;
    return followsOutage && isRight
      ? [bar, { dots: [[at, y + 0.17]], color: 'green', strong: true, label, side: 'below' }]
      : [bar];
  });
  for (const fault of faults) {
    if (fault.kind !== 'drift' || fault.at >= world.at || fault.ppm === 0) continue;
    const lane = processes.indexOf(fault.process) - 0.2;
    const isFast = fault.ppm > 0;
    marks.push({
      arrow: [
        [Math.max(from, fault.at), lane],
        [Math.min(fault.until ?? Infinity, world.at), lane],
      ],
      both: true,
      color: isFast ? 'now' : 'fault',
      label: `clock runs ${Math.abs(fault.ppm) / 10_000} % ${isFast ? 'fast' : 'slow'}`,
    });
  }
  const y = { title: `How long each timer of ${lengthText(interval)} really takes`, from: -0.7 };
  return {
    cards: tiles(processes),
    caption: captionOf(timers, interval, withStatus(world, 'crashed', processes)[0]),
    plots: [{ x: { ...timeAxis(from, to), title: 'true time' }, y, lanes: processes, marks }],
  };
}

function seconds(micros: number): string {
  return timeText(micros, 2);
}

/** A timer is set at each reading, and at a restart. */
function timersOf(trace: Trace, process: ProcessId, since: TrueTime) {
  const outages = outagesOf(trace, process, Infinity);
  const readings = stepsIn('read', trace, { process, since });
  return readings
    .map(({ at, detail: { wall, earliest } }, index) => {
      const before = readings[index - 1]?.at ?? 0;
      const stops = outages.filter(({ span: [, end] }) => end > before && end <= at);
      const start = stops.findLast(({ kind }) => kind === 'crash')?.span[1] ?? before;
      const rate = (wall - (readings[index - 1]?.detail.wall ?? 0)) / (at - before);
      const isRight = Math.abs(wall - at) <= wall - earliest;
      return { process, at, wall, rate, isRight, took: at - start, followsOutage: stops.length > 0 };
    })
    .filter(({ at }) => at > since);
}

function captionOf(timers: readonly Timer[], interval: number, down: ProcessId | undefined): string {
  // The rate of the clock must explain the timer, which a fault may also have fired or held.
  const drifted = timers
    .filter(({ took, rate, followsOutage }) => !followsOutage && Math.abs(took * rate - interval) < VISIBLE * interval)
    .sort((a, b) => a.took - b.took);
  const early = drifted.find(({ took }) => took < (1 - VISIBLE) * interval);
  const late = drifted.findLast(({ took }) => took > (1 + VISIBLE) * interval);
  const clocksLike = ({ took }: Timer): string => {
    const ids = [
      ...new Set(drifted.filter((one) => seconds(one.took) === seconds(took)).map(({ process }) => process)),
    ];
    return ids.length === 1 ? `clock of ${listOf(ids)} runs` : `clocks of ${listOf(ids)} run`;
  };
  const parts = [
    ...(early ? [`only ${seconds(early.took)} while the ${clocksLike(early)} fast`] : []),
    ...(late ? [`${seconds(late.took)} while the ${clocksLike(late)} slow`] : []),
  ];
  if (parts.length > 0) return `A timer of ${lengthText(interval)} takes ${parts.join(', and ')}.`;
  if (down !== undefined) return `${down} is down, but its clock runs on. Nobody reads it, and no timer fires there.`;
  const back = [...new Set(timers.filter((one) => one.followsOutage && one.isRight).map(({ process }) => process))];
  if (back.length > 0)
    return `A pause or a crash stops the process, but not its clock. ${listOf(back)} ${back.length === 1 ? 'reads' : 'read'} the right time afterwards.`;
  return `Each server sets a timer of ${lengthText(interval)} again and again. The timer counts on the server’s own clock.`;
}
