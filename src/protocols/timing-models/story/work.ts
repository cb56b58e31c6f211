import { say } from '#say';
import { waitForSuspects } from '../../common/detection.ts';
import { type ProcessId, stateIn, type Wait, type World } from '../../toolkit.ts';
import { timingProcess } from '../algorithm/process.ts';

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(timingProcess, world, process);
  if (!state?.asks) return undefined;
  if (state.suspects) return waitForSuspects(process, [state.answerer]);
  return world.processes[0]?.snapshot.value === 'waiting'
    ? { text: say`${process} waits for the reply to request ${state.request}.`, needs: [state.answerer] }
    : undefined;
}
