/** What the Share dialog gives its panels. */

import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import type { SharedLesson } from './addresses.ts';

export interface TabProps {
  /** undefined: a run is shared. */
  readonly lesson?: SharedLesson | undefined;
  /** The run was playing when the dialog opened, so nobody chose the playhead's position. */
  readonly wasPlaying: boolean;
}

/** For a panel that tells the whole run: see `withWholeRun`. */
export interface PanelProps {
  /** Computed to its end. In a lesson, the run of the current step. */
  readonly run: Simulation;
  /** The player's figure; undefined: the protocol's first. */
  readonly figure: string | undefined;
  /** The lesson's title, or else the run's. */
  readonly title: string;
  /** The full address of the run, paused at a moment or playing from its start; undefined: too long for a link. */
  readonly linkTo: (moment?: { readonly at: TrueTime }) => string | undefined;
  /** undefined: a run is shared. */
  readonly lesson: Lesson | undefined;
  /** The full address of the lesson, or of one step, counted from 0; undefined: it has none. */
  readonly linkToStep: (step?: number) => string | undefined;
}
