/** What the timeline is given. */

import type { ReactNode, RefObject } from 'react';
import type { Fault, Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { ShownClock } from '../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Match, Verdict } from '../../core/sim/protocol/claims.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Redrawing } from '../../core/sim/strokes/strokes.ts';
import type { Rows } from '../../draw/timeline/axes/rows.ts';
import type { TimeScale } from '../../draw/timeline/axes/scale.ts';
import type { Change } from '../../draw/timeline/causality/change.ts';
import type { FirstRoles } from '../../draw/timeline/lanes/lane-spans.ts';
import type { Spotlight } from '../../draw/timeline/moment/spotlight.ts';
import type { LaneValues } from '../../draw/timeline/moment/values.ts';
import type { Selection } from '../../story/view/selection.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import type { FoldedAxis } from '../../story/view/view.ts';
import type { Narrator } from '../inspector/event-sentence.ts';
import type { Intents } from '../intents.ts';
import type { Playhead as Motion } from '../ui/motion.ts';
import type { FoldedRun, Folding, StoryExcerpt } from './use-excerpt.ts';

/** The axis that one timeline of a pair lays out for the other, so that a time is at the same x in both. */
export interface SharedAxis {
  readonly scale: TimeScale;
  /** The width of the column of names, px. */
  readonly labels: number;
  /** The duration of the longer run. */
  readonly duration: TrueTime;
  /** The other run's excerpt; undefined in true time. */
  readonly other: StoryExcerpt | undefined;
}

export interface TimelineProps extends Partial<Intents> {
  readonly trace: Trace;
  readonly protocol: Narrator &
    Pick<ProtocolDefinition, 'situations' | 'prompts' | 'stepLabels' | 'accidents' | 'cut' | 'periods' | 'band'>;
  readonly scenario: Pick<Scenario, 'duration' | 'faults' | 'processes' | 'clients'> &
    Partial<Pick<Scenario, 'model' | 'names' | 'labels'>>;
  /** The faults that the lanes are arranged for. They must stay the same under edits. Defaults to none. */
  readonly preparedFaults?: readonly Fault[] | undefined;
  /** Initial roles, for processes that never report a role in the trace. */
  readonly firstRoles?: FirstRoles;
  /** The time up to which the run is computed, µs. */
  readonly reached: TrueTime;
  readonly verdicts: readonly Verdict[];
  readonly matches: readonly Match[];
  /** undefined: the window follows the playhead. */
  readonly window: TimeSpan | undefined;
  readonly onResetZoom?: () => void;
  /** Without it, every message is drawn. */
  readonly folding?: Folding | undefined;
  /** The axis of a trace that is not a run. Defaults to true time. */
  readonly axis?: FoldedAxis | undefined;
  readonly onAxis?: (axis: FoldedAxis | undefined) => void;
  /** The caption of a message. */
  readonly say?: (send: EventId) => string;
  /** Without it the switch between true time and folded routine is hidden. */
  readonly onTrueTime?: ((isTrueTime: boolean) => void) | undefined;

  /** undefined: there is no playhead. */
  readonly cursor: TrueTime | undefined;
  /** The focus of the moment at the playhead. */
  readonly spotlight?: Spotlight | undefined;
  /** The values of the processes at a time. Without it, there is no column for them. */
  readonly stateAt?: ((at: TrueTime) => readonly LaneValues[]) | undefined;
  readonly selection: Selection;
  /** The event that the user has stepped to. It is marked, and the axis stands still. */
  readonly steppedTo?: EventId | undefined;
  /** While timestamps are shown, a press on a second event compares the two. */
  readonly comparesOnPress?: boolean;
  readonly hover: EventId | undefined;
  /** Anything that changes when the colours do. */
  readonly theme: string;
  /** Whether to draw the transport's segments and steps. Defaults to false. */
  readonly segments?: boolean;
  /** The logical clock shown at events. Defaults to the protocol's own, if any. */
  readonly clocks?: ShownClock | 'none' | undefined;
  /** Called when the user selects a clock. Without it the dropdown is hidden. */
  readonly onClocks?: (clocks: ShownClock | 'none') => void;

  /** The user drew a line between two lanes. */
  readonly onDraw?: ((change: Redrawing) => void) | undefined;
  /** Controls on top of the lanes. `body` is the element that scrolls them. */
  readonly overLanes?: (body: RefObject<HTMLElement | null>, rows: Rows) => ReactNode;
  /** Whether the faults on the lanes can be pressed and dragged. Defaults to false. */
  readonly editsFaults?: boolean;
  /** The accessible name, if a page has two timelines. Defaults to `Timeline`. */
  readonly name?: string;
  /** A run that is compared with this one. The axis has room for both, and goes to `onShare`. */
  readonly other?: FoldedRun | undefined;
  readonly onShare?: (shared: SharedAxis) => void;
  /** Takes the place of `window` and `folding` in the other run's timeline. */
  readonly shared?: SharedAxis | undefined;
  /** Highlights how this run differs from the other. */
  readonly change?: Change | undefined;
  /** Drives the playhead between renders. Without it, the playhead stays at `cursor`. */
  readonly playhead?: Motion | undefined;
  /** Hides everything after the playhead, as while a question is open. */
  readonly veiled?: boolean;
  /** The reason for hiding, which selects the hint. Defaults to `answer`; `later step` and `presenter` have none. */
  readonly behindVeil?: 'answer' | 'move' | 'later step' | 'presenter' | 'result' | undefined;
  /** Makes the marker of GST read-only. */
  readonly frozen?: boolean;
}
