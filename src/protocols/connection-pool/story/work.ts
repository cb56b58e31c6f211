/** What the client is for: each of its requests gets an answer. */

import { say, type Words } from '#say';
import { stoppedJobs } from '../../common/stopped-jobs.ts';
import type { EndedRun, Job, Measure, ProcessId, Tally, Trace, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, joined, stateIn } from '../../toolkit.ts';
import { client, portsIn } from '../algorithm/client.ts';
import { CLIENT, SERVER, stepAt, stepsIn } from '../algorithm/messages.ts';

export function work(world: World, { trace }: EndedRun): readonly Work[] {
  const stopped = stoppedJobs(world, trace, [CLIENT]);
  const jobs = [...requestJobs(trace), ...stopped];
  const tellRequests = ({ done, refused, abandoned }: Tally) =>
    joined([
      stopped.length > 0 && say`${CLIENT} sends no more requests.`,
      refused + abandoned > 0 && tellFailed(refused + abandoned),
    ]) || say`${CLIENT} got ${count(done, 'response')}, and no request failed.`;
  return [{ id: 'request', isOngoing: true, jobs, tell: tellRequests, wait: 'The longest wait for a response' }];
}

export function tellFailed(requests: number): Words {
  return say`${count(requests, 'request')} failed.`;
}

export function requestJobs(trace: Trace): readonly Job[] {
  const ended: Job[] = [];
  const byPort = new Map<number, Job>();
  const end = (port: number, result: Partial<Job>) => {
    const job = byPort.get(port);
    if (job) ended.push({ ...job, ...result });
    byPort.delete(port);
  };
  for (let id = 0; id < trace.length; id += 1) {
    const found = stepAt(trace, id);
    const until = trace.at(id);
    const due = { process: CLIENT, from: until };
    if (found?.name === 'open' || found?.name === 'reuse') byPort.set(found.detail.port, { ...due, status: 'waiting' });
    else if (found?.name === 'no-socket')
      ended.push({ ...due, until, status: 'refused', reason: 'No socket was free.' });
    else if (found?.name === 'answer') end(found.detail.port, { until, status: 'done' });
    else if (found?.name === 'time-out') end(found.detail.port, { until, status: 'abandoned' });
    else if (trace.kind(id) === 'crash' && trace.lanes[trace.lane(id)] === CLIENT)
      for (const port of byPort.keys()) end(port, { until, status: 'abandoned' });
  }
  return [...ended, ...byPort.values()].sort((a, b) => a.from - b.from);
}

/** The most sockets that were in TIME-WAIT at once. */
export function peakTimeWait(trace: Trace): number {
  return stepsIn('sockets', trace).reduce(
    (most, { detail }) => Math.max(most, detail.states.filter((state) => state === 'time-wait').length),
    0,
  );
}

export function measures(_: World, { trace }: EndedRun): readonly Measure[] {
  return [
    countMeasure('answers', 'The number of answered requests', stepsIn('answer', trace).length, {
      kind: 'slower',
      isLessWorse: true,
      tolerance: 1,
    }),
    countMeasure('no-socket', 'The number of requests without a socket', stepsIn('no-socket', trace).length),
    countMeasure('time-wait', 'The peak number of sockets in TIME-WAIT', peakTimeWait(trace)),
    countMeasure('handshakes', 'The number of handshakes', stepsIn('open', trace).length),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(client, world, process);
  const { length } = state ? portsIn(state, 'opening', 'busy') : [];
  return length > 0
    ? { text: say`${process} waits for an answer of ${SERVER}, and sends nothing again.`, needs: [SERVER] }
    : undefined;
}
