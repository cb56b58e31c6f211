/** Ongoing work for several users, each of which should be served again and again. */
import { type Job, type ProcessId, recurringJobs, type TrueTime, type World, withStatus } from '../toolkit.ts';
/** A job for each gap between two services of a user. Nothing is owed to a crashed user, unless all have crashed. */
export function servedJobs(
  world: World,
  users: readonly ProcessId[],
  services: readonly { readonly process: ProcessId; readonly at: TrueTime }[],
): readonly Job[] {
  const down = withStatus(world, 'crashed', users);
  return users.flatMap((user) => {
    const times = services.filter(({ process }) => process === user).map(({ at }) => at);
    const jobs = recurringJobs(times, user).map((job) => ({ ...job, id: `${user} ${job.id}` }));
    return down.includes(user) && down.length < users.length ? jobs.slice(0, -1) : jobs;
  });
}
