/** The job should end soon, with little work done twice. */
import { say } from '#say';
import type { EndedRun, Measure, ProcessId, Trace, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, listOf } from '../../toolkit.ts';
import { coordinatorIn, isDone, isInStep, totalOf } from '../algorithm/coordinator.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { COORDINATOR } from '../algorithm/options.ts';

/** A wiped coordinator does the job again, so the last end counts. */
export function endOf(world: World, trace: Trace): number | undefined {
  return isDone(coordinatorIn(world)) ? lastStep('end', trace)?.at : undefined;
}

/** For a finished job. */
export function lostTasks(world: World, trace: Trace): number {
  return (
    stepsIn('begin', trace).filter(({ detail }) => detail.activity === 'compute').length - totalOf(coordinatorIn(world))
  );
}

/** How far the count of finished tasks has dropped in all. */
export function undoneTasks(trace: Trace): number {
  const counts = stepsIn('progress', trace).map(({ detail }) => detail.tasks);
  return counts.reduce((sum, tasks, index) => sum + Math.max(0, (counts[index - 1] ?? 0) - tasks), 0);
}

export function work(world: World, { trace }: EndedRun): readonly Work[] {
  const state = coordinatorIn(world);
  const until = endOf(world, trace);
  return [
    {
      id: 'job',
      jobs: [{ process: COORDINATOR, from: 0, until, status: until === undefined ? 'waiting' : 'done' }],
      tell: ({ done }) =>
        done > 0
          ? 'The job is done.'
          : say`The job has finished only ${state.tasks} of ${count(totalOf(state), 'task')}.`,
      wait: 'The time for the job',
    },
  ];
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  if (endOf(world, trace) === undefined) return [];
  return [
    countMeasure('lost-tasks', 'The number of lost tasks', lostTasks(world, trace)),
    countMeasure('checkpoints', 'The number of checkpoints', trace.steps('checkpoint').length),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = coordinatorIn(world);
  if (isDone(state)) return undefined;
  if (process !== COORDINATOR)
    return { text: say`${process} works only on orders from ${COORDINATOR}.`, needs: [COORDINATOR] };
  const needs = state.nodes.filter((id) => state.orders.some(({ node }) => node === id));
  if (needs.length === 0) return undefined;
  return {
    text: say`${isInStep(state) ? say`Each step needs every node, and ` : ''}${COORDINATOR} waits for ${listOf(needs)}.`,
    needs,
  };
}
