import { waitForSuspects } from '../../common/detection.ts';
import { type ProcessId, stateIn, type Wait, type World } from '../../toolkit.ts';
import { detector, suspectsOf } from '../algorithm/detector.ts';

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(detector, world, process);
  return state && waitForSuspects(process, suspectsOf(state));
}
