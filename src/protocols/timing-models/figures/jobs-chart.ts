/** The server's throughput: a curve of finished jobs, which is flat during each pause. */
import type { EventId, Pair, RunSoFar, Scan, Trace, TrueTime, XyChart } from '../../toolkit.ts';
import { count, scanSince, timeAxis } from '../../toolkit.ts';
import { JOB_TIME } from '../algorithm/collector.ts';
import { stepAt } from '../algorithm/messages.ts';

export function jobsChart({ scenario, trace }: RunSoFar, [from, to]: Pair, now: TrueTime): XyChart {
  const points = scanSince(scanJobs(), trace, from);
  const jobs = points.at(-1)?.[1] ?? 0;
  const most = Math.floor((to - from) / JOB_TIME);
  return {
    minor: true,
    x: timeAxis(from, to),
    y: {
      title: `Throughput: jobs that ${scenario.processes[1]} finishes`,
      unit: 'count',
      from: 0,
      to: Math.max(1, most, jobs),
    },
    marks: [
      {
        curve: [
          [from, 0],
          [to, most],
        ],
        dashed: true,
        label: `without pauses: ${most}`,
      },
      {
        curve: [[from, 0], ...points, [now, jobs]],
        color: 'now',
        strong: true,
        label: count(jobs, 'job'),
        side: 'below',
      },
    ],
  };
}

function scanJobs(): Scan<readonly Pair[]> {
  const points: Pair[] = [];
  let jobs = 0;
  const read = (trace: Trace, id: EventId) => {
    const name = stepAt(trace, id)?.name;
    if (name === 'finish-job') jobs += 1;
    if (name === 'finish-job' || name === 'collected') points.push([trace.at(id), jobs]);
  };
  return { read, result: () => points };
}
