/** Positions the playhead's flag (its time label), and finds the ticks that it covers. */
import type { TrueTime } from '../../core/model/scenario.ts';
import { type Tick, ticksWithin } from '../../draw/timeline/axes/axis-ticks.ts';
import { type TimeScale, xOf } from '../../draw/timeline/axes/scale.ts';

/** Half the flag's width, px. The flag is clamped to stay fully visible. */
const FLAG = 36;

/** Middle of the flag with the time, px; undefined: the playhead is out of view. */
export function flagAt(cursor: TrueTime, scale: TimeScale): number | undefined {
  const x = xOf(scale, cursor);
  return x < -1 || x > scale.width + 1 ? undefined : Math.min(Math.max(x, FLAG), scale.width - FLAG);
}

/** The half-open index range of the ticks that the flag overlaps. */
export function ticksUnderFlag(
  ticks: readonly Tick[],
  cursor: TrueTime,
  scale: TimeScale,
): readonly [from: number, before: number] {
  const flag = flagAt(cursor, scale);
  return flag === undefined ? [0, 0] : ticksWithin(ticks, scale.width, flag - FLAG, flag + FLAG);
}
