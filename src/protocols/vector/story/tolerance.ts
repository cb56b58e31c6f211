import type { Tolerance } from '../../../core/sim/define.ts';
import { clockTolerance } from '../../common/stamped-tolerance.ts';

export const tolerance: Tolerance = clockTolerance({
  lost: 'A vector counts only the events that its process has heard of, so a lost message makes no vector wrong.',
  late: 'A receive takes the larger of each counter, so a late message can add news but never erase any.',
  copied: 'The copy brings no news: taking the larger of each counter twice changes nothing.',
  stopped: (process) => `No process waits for ${process}: each advances its own vector without asking another.`,
});
