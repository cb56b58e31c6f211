/** Where the playhead's flag with the time is, and what it covers. */
import type { TrueTime } from '../../sim/scenario.ts';
import { type Tick, type TimeScale, ticksWithin, xOf } from '../ui/scale.ts';

/** Half the width of the flag, px: it stays whole at the ends of the view. */
const FLAG = 36;

/** Middle of the flag with the time, px; undefined: the playhead is out of view. */
export function flagAt(cursor: TrueTime, scale: TimeScale): number | undefined {
  const x = xOf(scale, cursor);
  return x < -1 || x > scale.width + 1 ? undefined : Math.min(Math.max(x, FLAG), scale.width - FLAG);
}

/** Which ticks the flag would touch: from the first, before the second. */
export function ticksUnderFlag(
  ticks: readonly Tick[],
  cursor: TrueTime,
  scale: TimeScale,
): readonly [from: number, before: number] {
  const flag = flagAt(cursor, scale);
  return flag === undefined ? [0, 0] : ticksWithin(ticks, scale.width, flag - FLAG, flag + FLAG);
}
