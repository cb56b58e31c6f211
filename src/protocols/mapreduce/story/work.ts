/** What the job is for, and what each process waits for. */
import { say } from '#say';
import type { Job, Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, inReach, listOf, stateIn, timeMeasure } from '../../toolkit.ts';
import { dueTasks, master, runnersOf } from '../algorithm/master.ts';
import { isMap, stepsIn } from '../algorithm/messages.ts';
import { FILE_SYSTEM, MASTER } from '../algorithm/options.ts';
import { lackedMaps, worker } from '../algorithm/worker.ts';
import { isAborted, outputIn } from './outcome.ts';

const JOB_TIME = 'The time for the job';

export function work(world: World, { trace }: RunSoFar): readonly Work[] {
  const [end] = stepsIn('end', trace);
  const state: Pick<Job, 'status' | 'until' | 'reason'> = end
    ? { status: 'done', until: end.at }
    : isAborted(world)
      ? { status: 'abandoned', reason: say`${MASTER} crashed, and a job does not survive its master.` }
      : { status: 'waiting' };
  return [
    {
      id: 'job',
      jobs: [{ process: MASTER, from: 0, ...state }],
      tell: ({ done }) => (done > 0 ? 'The job is done.' : 'The job is not done.'),
      wait: JOB_TIME,
    },
  ];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const at = stepsIn('end', trace)[0]?.at;
  return [
    ...(at === undefined ? [] : [timeMeasure('job-time', JOB_TIME, at, { tolerance: at / 10, kind: 'slower' })]),
    harmMeasure('miscounted-words', 'The number of miscounted words', outputIn(world).wrong.length),
    countMeasure('executions', 'The number of task executions', stepsIn('start', trace).length),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const state = stateIn(master, world, who);
  if (state === undefined) return waitOfWorker(who, world);
  if (state.job === 'done' || isAborted(world)) return undefined;
  const due = dueTasks(state);
  const runners = due.flatMap((task) => runnersOf(state, task).map(({ id }) => id));
  if (runners.length === 0)
    return { text: say`${who} has no free worker for ${listOf(due)}.`, needs: state.workers.map(({ id }) => id) };
  for (const via of inReach(world, who, runners)) {
    const wait = waitOfWorker(via, world);
    if (wait !== undefined) return { ...wait, via };
  }
  const via = inReach(world, who, runners).find((id) => inReach(world, id, [FILE_SYSTEM]).length === 0);
  if (via !== undefined && !due.some(isMap))
    return { text: say`${via} needs the file system for the result of its reduce task.`, needs: [FILE_SYSTEM], via };
  const running = due.filter((task) => runnersOf(state, task).length > 0);
  return { text: say`${who} waits for ${listOf(running)}.`, needs: runners };
}

function waitOfWorker(who: ProcessId, world: World): Wait | undefined {
  const state = stateIn(worker, world, who);
  if (!state?.isRunning) return undefined;
  const task = state.current?.task;
  if (state.sums !== null)
    return { text: say`${who} waits for the file system to store the result of ${task}.`, needs: [FILE_SYSTEM] };
  const lacks = lackedMaps(state);
  if (world.processes.find(({ id }) => id === who)?.snapshot.value !== 'fetching') return undefined;
  if (lacks.length === 0) return { text: say`${who} has all the input of ${task}, but does not add it up.` };
  const needs = lacks.map((map) => state.maps.find((one) => one.task === map)?.worker ?? MASTER);
  return { text: say`${who} needs the output of ${listOf(lacks)} for ${task}.`, needs };
}
