/** The latest edit, which the page follows. */
import type { Scenario, TrueTime } from '../core/model/scenario.ts';

export interface LastEdit {
  readonly before: Scenario;
  readonly after: Scenario;
  /** The playhead, if a press added or ended a fault or a request. It may act earlier, as a drop does at its send. */
  readonly pressedAt?: TrueTime | undefined;
}
