/** The workers are there to time their jobs. They can do that without the time server. */
import { say } from '#say';
import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, stateIn, timeMeasure } from '../../toolkit.ts';
import { lastSent, stepsIn } from '../algorithm/messages.ts';
import { measureProcess } from '../algorithm/process.ts';
import { durationText, isMismeasured } from './tell.ts';

export function work(world: World, { scenario }: EndedRun): readonly Work[] {
  return [runningWork(world, scenario.processes.slice(1), 'No worker does jobs any more.')];
}

export function measures(_: World, { trace }: EndedRun): readonly Measure[] {
  const jobs = stepsIn('measured', trace).map(({ detail }) => detail);
  const jumped = jobs.filter(isMismeasured);
  const largest = jumped.reduce((most, { wall, monotonic }) => Math.max(most, Math.abs(wall - monotonic)), 0);
  return [
    harmMeasure(
      'wrong-durations',
      'The number of durations that a clock jump makes wrong by 1 ms or more',
      jumped.filter(({ duration, wall }) => duration === wall).length,
    ),
    countMeasure('timeouts', 'The number of jobs that time out', jobs.filter(({ tooLong }) => tooLong).length),
    countMeasure('jobs', 'The total number of finished jobs', jobs.length),
    countMeasure('corrections', 'The number of clock corrections', trace.steps('adjust').length),
    { ...timeMeasure('largest-jump', 'The largest jump during a job', largest), text: durationText(largest) },
    countMeasure('jobs-with-jump', 'The number of jobs with a jump of 1 ms or more', jumped.length),
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const { source, round } = stateIn(measureProcess, world, process) ?? {};
  const request = lastSent('Request', trace, ({ from }) => from === process);
  if (!source || request?.payload.round !== round) return undefined;
  return { text: say`${process} has asked ${source} for the time, and has no reply.`, needs: [source] };
}
