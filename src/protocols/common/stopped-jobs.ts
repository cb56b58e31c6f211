import { type Job, outagesOf, type ProcessId, type Trace, type World } from '../toolkit.ts';

/** For processes that create their own work: the job that each cannot begin, because it is still down or paused. */
export function stoppedJobs(world: World, trace: Trace, sources: readonly ProcessId[]): readonly Job[] {
  return world.processes
    .filter(({ id, status }) => sources.includes(id) && status !== 'up')
    .map(({ id }) => ({
      process: id,
      from: outagesOf(trace, id, world.at).at(-1)?.span[0] ?? 0,
      status: 'waiting',
    }));
}
