import type { Tolerance } from '../../../core/sim/define.ts';
import { clockTolerance } from '../../common/stamped-tolerance.ts';
import * as strings from '../strings.ts';

export const tolerance: Tolerance = clockTolerance({
  lost: strings.whyLost,
  late: strings.whyLate,
  copied: strings.whyCopied,
  stopped: strings.whyStopped,
});
