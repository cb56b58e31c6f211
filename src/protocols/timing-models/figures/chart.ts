/** Each request as a stem that grows until its reply comes, against the timeout 2d + r. */
import type { Pair, RunSoFar, Scenario, Scene, World, XyElement } from '../../toolkit.ts';
import { inMs, joined, lengthText, pageAt, scanSince, stateIn, tiles, timeAxis } from '../../toolkit.ts';
import { hasCollector } from '../algorithm/options.ts';
import { timingProcess } from '../algorithm/process.ts';
import { jobsChart } from './jobs-chart.ts';
import { limitsIn, type RoundTrip, scanRoundTrips } from './round-trips.ts';

/** So much of a longer run is in view, µs: stems keep apart. */
export const SPAN = 6_000_000;
/** The height of the chart in units of 2d + r. Longer round trips end in an arrowhead. */
const HIGHEST = { synchronous: 1.45, other: 2.4 };

export function roundTripsChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const [client = '', server = ''] = scenario.processes;
  const { timeout, bound, isUsual } = limitsIn(world);
  const suspects = stateIn(timingProcess, world, client)?.suspects;
  const { from, to } = pageAt(world.at, scenario.duration, SPAN);
  const trips = scanSince(scanRoundTrips(), trace, from).filter(
    (trip) => world.at < scenario.duration || fateOf(trip) !== 'waiting',
  );
  const stemsOf = (fate: ReturnType<typeof fateOf>) =>
    trips
      .filter((trip) => fateOf(trip) === fate)
      .map(({ at, took }): Pair => [at, took ?? Math.min(fate === 'late' ? Infinity : timeout, world.at - at)]);
  const { timing, gst } = scenario.model;
  const late = stemsOf('late');
  const collects = hasCollector(scenario);
  const limit = collects && isUsual ? 'deadline' : 'timeout';
  const serverDoes = world.processes[1]?.snapshot.value === 'collecting' ? 'GC pause' : 'replies';
  const marks: XyElement[] = [
    { rule: 'y', at: timeout, label: `${limit}: ${inMs(timeout, 0)}`, side: 'right' },
    { dots: stemsOf('waiting'), stems: true, dashed: true, label: 'waiting' },
    { dots: stemsOf('in time'), stems: true, color: 'green', label: 'replies in time' },
    { dots: stemsOf('crashed'), stems: true, crosses: true, color: 'now', strong: true, label: 'no reply' },
    { dots: late, stems: true, color: 'fault', strong: true },
    // The label goes to the first, so that it stays before GST.
    { dots: late.slice(0, 1), color: 'fault', strong: true, label: 'suspected wrongly' },
  ];
  if (gst !== undefined) marks.push({ rule: 'x', at: gst, color: 'now', label: 'GST: delays are bounded from here' });
  if (timeout < bound) marks.push({ rule: 'y', at: bound, label: `2d + r = ${inMs(bound, 0)}` });
  return {
    cards: tiles([client, server], (id) =>
      id === server ? serverDoes : suspects ? 'reports a crash' : 'times each request',
    ),
    plots: [
      {
        x: timeAxis(from, to),
        y: {
          title: `How long ${client} waits for each reply of ${server}`,
          unit: 'duration',
          from: 0,
          to: bound * (timing === 'synchronous' ? HIGHEST.synchronous : HIGHEST.other),
        },
        marks,
        note: joined([isUsual && `${collects ? 'Deadline' : 'Timeout'} = 2d + r.`, boundsNote(scenario, bound)]),
      },
      ...(collects ? [jobsChart({ scenario, trace }, [from, to], world.at)] : []),
    ],
  };
}

export function boundsNote(scenario: Scenario, bound: number): string {
  const { model, processes } = scenario;
  const isGuaranteed = model.timing === 'synchronous' && !model.service && !hasCollector(scenario);
  const d = lengthText(bound / 3);
  return `${isGuaranteed ? 'Guaranteed' : 'Assumed'}: a message takes at most d = ${d} each way, and ${processes[1]} pauses for at most r = ${d}.`;
}

function fateOf({ took, suspicion }: RoundTrip) {
  if (suspicion !== undefined) return suspicion.isFalse ? 'late' : 'crashed';
  return took === undefined ? 'waiting' : 'in time';
}
