/** Plays a step's time range, and pauses at its end. */

import type { Stretch } from '../../document/open/open-lesson.ts';
import { session } from '../../document/session/session.ts';

/** The playback time in real seconds, if the step sets no speed. */
const PLAY_SECONDS = 5;

/** Pauses, and stops limiting the playhead. */
export function endStretch(): void {
  session.limitTo(undefined);
  session.stop();
}

/** Plays from the playhead. Without `speed` it takes `PLAY_SECONDS`; a range without an end is paced by its events. */
export function playStretch(stretch: Stretch, speed: number | undefined): void {
  endStretch();
  const { cursor, allowsMotion } = session.getState();
  const { from, until } = stretch;
  if (until === undefined) {
    session.follow(true);
    if (allowsMotion) session.play();
    return;
  }
  session.limitTo({ from, until });
  if (until > cursor) {
    session.follow(false);
    session.setSpeed(speed ?? (until - cursor) / 1_000_000 / PLAY_SECONDS);
    if (allowsMotion) session.play();
    else session.stop(until);
  }
}
