import { waitForSuspects } from '../../common/detection.ts';
import { type ProcessId, stateIn, type Wait, type World } from '../../toolkit.ts';
import { detector, suspectsOf, trustsAgain } from '../algorithm/detector.ts';

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(detector, world, process);
  return state && trustsAgain(state) ? waitForSuspects(process, suspectsOf(state)) : undefined;
}
