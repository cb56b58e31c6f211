import { reasonTable, type Tolerance } from '../../toolkit.ts';

const ONLY_TIME_OF_DAY = 'Replies of {server} set only the time of day, and jobs are timed with the monotonic clock.';

export const tolerance: Tolerance = {
  despite: ['measure-with-time-of-day'],
  reasons: reasonTable((when) => [
    { names: { server: ({ scenario }) => scenario.processes[0] } },
    when({ on: 'crash', process: (id, { processes }) => id !== processes[0], restarts: true }).tolerated(
      '{process} does not measure the job that the crash cuts short, and starts a new one at its restart.',
    ),
    { provided: ({ scenario }) => scenario.flaws.length === 0 },
    when({ on: 'skew' }).tolerated(
      'The time of day jumps, but {process} measures its jobs on the monotonic clock, which does not jump.',
    ),
    when({ on: ['crash', 'pause'], process: 0 }).tolerated(ONLY_TIME_OF_DAY),
    when({ on: ['drop', 'delay', 'cut', 'partition', 'isolate'], hits: 'some' }).tolerated(ONLY_TIME_OF_DAY),
    when({ timer: 'poll' }).tolerated(ONLY_TIME_OF_DAY),
  ]),
};
