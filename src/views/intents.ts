/** The callbacks through which views report user actions. Views never change application state themselves. */

import type { Fault, TrueTime } from '../core/model/scenario.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Selection, Target } from '../story/view/selection.ts';
import type { TimeSpan } from '../story/view/time-span.ts';

/** The rectangle that a popover attaches to, in client pixels. */
export interface Anchor {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Intents {
  readonly onSelect: (target: Selection) => void;
  /** Open the controls of a target (pop-over). */
  readonly onOpen: (target: Target, anchor: Anchor) => void;
  /** An event is hovered or focused, so its light cone should be shown. Undefined when that ends. */
  readonly onHover: (event: EventId | undefined) => void;
  readonly onSeek: (at: TrueTime) => void;
  readonly onWindow: (window: TimeSpan) => void;
  /** `settled` is false during a drag: the run is recomputed, but no undo entry is added. */
  readonly onChangeFault: (index: number, fault: Fault, settled: boolean) => void;
  readonly onRemoveFault: (index: number) => void;
  /** Moves the global stabilization time. `settled` is as in `onChangeFault`. */
  readonly onMoveGst: (at: TrueTime, settled: boolean) => void;
}
