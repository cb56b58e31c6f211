/** All that the timeline's bands, arrows and symbols are computed from. */

import type { TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Spacing } from '../../story/view/spacing.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import type { Rows } from './axes/rows.ts';
import type { TimeMap } from './axes/scale.ts';
import type { LaneSpans } from './lanes/lane-spans.ts';
import type { Flight } from './messages/endings.ts';
import type { Tones } from './tones.ts';

export interface PictureInput {
  readonly trace: Trace;
  readonly spans: LaneSpans;
  readonly rows: Rows;
  readonly tones: Tones;
  /** The time range, and the pixels per µs (or per unit of `spacing`). */
  readonly window: TimeSpan;
  readonly rate: number;
  readonly spacing?: Spacing | undefined;
  readonly reached: TrueTime;
  readonly dense: boolean;
  /** For exports: draws every message instead of sampling long ones. */
  readonly complete?: boolean;
  /** Whether to draw the transport's segments and steps. Defaults to false. */
  readonly segments?: boolean;
  /** The only messages to draw. Defaults to all, with the steps and timers. */
  readonly flights?: readonly Flight[] | undefined;
}

export interface ScaledInput extends PictureInput {
  /** x is 0 where the picture begins. */
  readonly scale: TimeMap;
}
