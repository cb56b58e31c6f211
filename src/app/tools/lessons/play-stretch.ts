/** Plays a step's time range, and pauses at its end. */

import { getOpen } from '../../document/open/open.ts';
import type { Stretch } from '../../document/open/open-lesson.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';

/** The playback time in real seconds, if the step sets no speed. */
const PLAY_SECONDS = 5;

let stopWatching = () => {};

/** Pauses, and stops limiting the playhead. */
export function endStretch(): void {
  stopWatching();
  session.play(false);
}

/** Plays from the playhead. Without `speed` it takes `PLAY_SECONDS`; a range without an end is paced by its events. */
export function playStretch(stretch: Stretch, speed: number | undefined): void {
  endStretch();
  const { cursor } = session.getState();
  const { until } = stretch;
  const reducesMotion = matchMedia('(prefers-reduced-motion: reduce)').matches;
  if (until === undefined) {
    session.follow(true);
    return session.play(!reducesMotion);
  }
  if (until > cursor) {
    session.follow(false);
    session.setSpeed(speed ?? (until - cursor) / 1_000_000 / PLAY_SECONDS);
    if (reducesMotion) session.seek(until);
    else session.play(true);
  }
  stopWatching = watch(stretch.from, until);
}

/** Pauses at `until`. While a question is open the playhead cannot pass it, and Play there restarts at `from`. */
function watch(from: number, until: number): () => void {
  const { opening } = session.getState();
  const stop = session.subscribe((now, before) => {
    if (now.opening !== opening || getOpen().lesson === undefined) return stop();
    const { asking } = useUi.getState();
    const isLimit = asking !== undefined && asking !== 'event';
    if (now.cursor < until) return;
    if (isLimit && now.playing && !before.playing) return session.seek(from);
    if ((isLimit && now.cursor > until) || (now.playing && before.playing && before.cursor < until)) {
      session.setState({ playing: false, cursor: until });
      session.seek(until);
    }
  });
  return stop;
}
