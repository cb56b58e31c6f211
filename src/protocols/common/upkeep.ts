/** Work for protocols whose processes work by themselves, without clients’ requests. */
import type { EventId, Job, ProcessId, Trace, TrueTime, Work, World } from '../toolkit.ts';
import { tellObstacles, withStatus } from '../toolkit.ts';

/** A system that survives the loss of any of `among` is out of service once none of them runs. */
export function runningWork(world: World, among: readonly ProcessId[], outage: string): Work {
  const reason = tellObstacles(world, undefined, among);
  const isOut = withStatus(world, 'up', among).length === 0;
  const jobs: Job[] = isOut ? [{ process: undefined, from: 0, status: 'abandoned', reason }] : [];
  return { id: 'running', jobs, tell: () => outage, wait: '' };
}

/** A job lasts from a try to the next success, over the tries between. A process that does not run waits for nothing. */
export function retriedJobs(
  world: World,
  trace: Trace,
  process: ProcessId,
  tries: readonly EventId[],
  successes: readonly EventId[],
): readonly Job[] {
  const lane = trace.lanes.indexOf(process);
  const ends = new Set(successes);
  const jobs: Job[] = [];
  let from: TrueTime | undefined;
  for (const id of [...tries, ...successes].filter((one) => trace.lane(one) === lane).sort((a, b) => a - b)) {
    from ??= trace.at(id);
    if (!ends.has(id)) continue;
    jobs.push({ process, from, until: trace.at(id), status: 'done' });
    from = undefined;
  }
  return from === undefined || world.processes[lane]?.status !== 'up'
    ? jobs
    : [...jobs, { process, from, status: 'waiting' }];
}
