/** How far timestamps run ahead of the clocks. The HLC bounds that, and the naive clock does not (Kulkarni et al. 2014, §3.2). */
import { courseOf, MS, type RunSoFar, statesIn, type World } from '../../toolkit.ts';
import { stepsIn, type Version } from '../algorithm/messages.ts';
import { options, tickOf } from '../algorithm/options.ts';
import { replica } from '../algorithm/replica.ts';

type Run = Pick<RunSoFar, 'scenario' | 'trace'>;

/** A smaller lead does not show beside the time of day on a card. */
export const NOTABLE_LEAD = MS;

export function isHybrid({ scenario }: Run): boolean {
  return (scenario.options.stamps ?? options.stamps.fallback) !== 'lamport';
}

/** The µs by which `time` exceeds every reading of a replica's clock until `at`. A clock that was set back excuses it. */
export function leadOf(time: number, at: number, run: Run): number {
  if (!isHybrid(run)) return 0;
  const { scenario, trace } = run;
  const highest = scenario.processes
    .flatMap((process) => courseOf(trace, process, at))
    .reduce((most, point) => Math.max(most, point.at + point.error), 0);
  return Math.max(0, time * tickOf(scenario.options) - highest);
}

/** The µs by which the replicas' time is ahead of every clock at the end, as after a fast clock was put right. */
export function lastingLead(world: World, run: Run): number {
  const seen = Math.max(0, ...statesIn(replica, world).map((state) => state.seen));
  const readings = world.processes.filter(({ client }) => !client).map(({ clock }) => clock.reading);
  return isHybrid(run) ? seen * tickOf(run.scenario.options) - Math.max(0, ...readings) : 0;
}

/** Undefined if no write's timestamp was ahead. */
export function largestLead(run: Run): { readonly write: Version; readonly lead: number } | undefined {
  return stepsIn('accept', run.trace)
    .map(({ detail, at }) => ({ write: detail, lead: leadOf(detail.stamp.time, at, run) }))
    .filter(({ lead }) => lead > 0)
    .sort((a, b) => b.lead - a.lead)[0];
}
