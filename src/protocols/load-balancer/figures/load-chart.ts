/** The load against the capacity that ejections leave. */
import type { Pair, ProcessId, RunSoFar, Scene, Trace, TrueTime, World, XyElement } from '../../toolkit.ts';
import { pageAt, tiles, timeAxis } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, serversOf } from '../algorithm/cast.ts';
import { SECOND } from '../algorithm/options.ts';
import { type Period, periodsSince } from '../story/history.ts';
import { capacityOf, isSteady, loadAt } from '../story/load.ts';
import { PAGE } from './requests-chart.ts';

const SAMPLE = SECOND / 5;
/** A chart has at most 256 elements. */
const MAX_PERIODS = 100;

export function loadChart(world: World, run: RunSoFar): Scene {
  const { from, to } = pageAt(world.at, run.scenario.duration, PAGE);
  const periods = periodsSince(run, from).slice(-MAX_PERIODS);
  const capacity = periods.flatMap(({ at, phases }, index) =>
    [at, periods[index + 1]?.at ?? world.at].map((x): Pair => [x, capacityOf(phases, world)]),
  );
  const load = loadCurve(run.trace, from, world.at);
  const { rate } = balancerIn(world).options;
  const averaged = load.every(([, value]) => isSteady(value, rate)) ? '' : ' (1 s average)';
  const marks: XyElement[] = [
    ...overloadElements(periods, world, run.trace),
    { curve: load, color: 'now', label: `load: ${load.at(-1)?.[1] ?? 0}`, side: 'right' },
    { curve: capacity, color: 'green', label: `capacity: ${capacity.at(-1)?.[1] ?? 0}`, side: 'right' },
    ...ejectionElements(periods, serversOf(run.scenario), world),
  ];
  return {
    cards: tiles(run.scenario.processes),
    plots: [{ x: timeAxis(from, to), y: { title: `Requests per second at ${BALANCER}${averaged}`, from: 0 }, marks }],
  };
}

function loadCurve(trace: Trace, from: TrueTime, now: TrueTime): readonly Pair[] {
  const times = Array.from({ length: Math.floor((now - from) / SAMPLE) }, (_, index) => from + (index + 1) * SAMPLE);
  return [...times, now].map((at) => [at, loadAt(trace, at)]);
}

/** Shades the gap between load and capacity, in the colour of the load: faults have shades of their own. */
function overloadElements(periods: readonly Period[], world: World, trace: Trace): readonly XyElement[] {
  return periods.flatMap(({ at, phases }, index): XyElement[] => {
    const until = periods[index + 1]?.at ?? world.at;
    const capacity = capacityOf(phases, world);
    const top = loadCurve(trace, at, until).map(([x, load]): Pair => [x, Math.max(load, capacity)]);
    if (top.every(([, load]) => load === capacity)) return [];
    const [x, load] = top[Math.floor(top.length / 2)] ?? [at, capacity];
    const label: XyElement = { point: [x, capacity], color: 'now', label: load > capacity ? 'overload' : undefined };
    const start: Pair = [at, Math.max(loadAt(trace, at), capacity)];
    return [
      { area: [start, ...top, [until, capacity], [at, capacity]], color: 'now' },
      ...(until - at < SECOND ? [] : [label]),
    ];
  });
}

/** Names the latest ejection of each server. */
function ejectionElements(
  periods: readonly Period[],
  servers: readonly ProcessId[],
  world: World,
): readonly XyElement[] {
  return servers.flatMap((id, lane): XyElement[] => {
    const ejection = periods.findLast(
      ({ phases }, index) => phases[lane] === 'open' && periods[index - 1]?.phases[lane] === 'closed',
    );
    if (ejection === undefined) return [];
    return [
      {
        dots: [[ejection.at, capacityOf(ejection.phases, world)]],
        color: 'fault',
        label: `${id} ejected`,
        side: 'left',
      },
    ];
  });
}
