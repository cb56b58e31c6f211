/** How long the job took, and how much work was lost. */
import { say } from '#say';
import { count, type EndedRun, type OutcomeTelling, roundedLength, type World } from '../../toolkit.ts';
import { coordinatorIn, isInStep } from '../algorithm/coordinator.ts';
import { endOf, lostTasks, undoneTasks } from './work.ts';

export function outcome(world: World, { trace }: EndedRun): OutcomeTelling {
  const end = endOf(world, trace);
  if (end === undefined) return { result: 'open', text: 'The job is not done yet.' };
  const lost = lostTasks(world, trace);
  const loss = lost === 0 ? say`no work was lost` : say`<fault>the work on ${count(lost, 'task')} was lost</fault>`;
  const undone = undoneTasks(trace);
  const parts =
    undone > 0 && lost > undone ? say`: ${undone} from finished steps, and ${lost - undone} in progress` : '';
  const restarts = trace.steps('rollback').length;
  const took = say`The job took ${roundedLength(end)}`;
  const restarted =
    restarts === 0 ? 'It never restarted' : say`It restarted ${restarts === 1 ? 'once' : say`${restarts} times`}`;
  const text = isInStep(coordinatorIn(world))
    ? say`${took}, with ${count(trace.steps('checkpoint').length, 'checkpoint')}. ${restarted}, and ${loss}${parts}.`
    : say`${took}. Its independent tasks needed no checkpoint, and ${loss}.`;
  return { result: 'fine', text, isKey: true };
}
