/** Playback of the desk. Moves the playhead and computes the run ahead of it, a slice after each frame. */

import { follow } from '../model/time-span.ts';
import { endOf } from './first-view.ts';
import { isHeading, type SessionStore } from './session.ts';
import { rateOf } from './tempo.ts';

/** Real ms a frame may spend on computing; the rest of the 16 belongs to the picture. */
const FRAME_BUDGET_MS = 5;
/** The same while the playhead waits for the run to come to it: there is nothing else to look at. */
const HEADING_BUDGET_MS = 12;
/** Where frames are rare the run would hardly come on: it may have this share of the time between them. */
const SHARE = 1 / 4;
/** A tab that slept does not leap ahead: real ms of one frame at most. */
const LONGEST_FRAME_MS = 100;
/** A view that is crossed in fewer follows within the frame: else the playhead would hardly be seen. */
const FEW_FRAMES = 4;
/** Where frames are rare, what a press has asked for comes before the run beyond the next view for so long, real ms. */
export const PRESS_MS = 1000;

/**
 * Starts the loop; the returned function stops it. `pressedAt`: the last press of a button or a key, on the clock of
 * frames. Where frames are rare the run stands still while the page `isFetching` what that has asked for.
 */
export function runPlayback(session: SessionStore, pressedAt: () => number, isFetching = () => false): () => void {
  let frame = 0;
  let slice: ReturnType<typeof setTimeout> | undefined;
  let last: number | undefined;
  /** In a row: a single one may be that of the press itself. */
  let rareFrames = 0;
  const wanted = () => {
    const { playing, simulation, reference, held, window, cursor } = session.getState();
    // Under a hand that drags nothing is computed beyond the view.
    if (held !== undefined && simulation.status === 'running' && simulation.reached >= Math.max(window.to, cursor))
      return playing;
    return playing || simulation.status === 'running' || reference?.simulation.status === 'running';
  };
  const tick = (now: number) => {
    const elapsed = last === undefined ? 0 : Math.min(now - last, LONGEST_FRAME_MS);
    last = now;
    const { playing } = session.getState();
    const wasPressed = now - pressedAt() < PRESS_MS;
    if (!(wasPressed && rareFrames > 1 && isFetching())) {
      rareFrames = elapsed * SHARE > FRAME_BUDGET_MS ? rareFrames + 1 : 0;
      // In a task of its own: in this one the frame is still to be laid out and painted.
      slice ??= setTimeout(() => {
        slice = undefined;
        if (!(playing && turnPage(session))) computeAhead(session, elapsed * SHARE, wasPressed);
      });
      if (playing) moveOn(session, elapsed);
    }
    // Only here, at the end: what this frame changes must not ask for a second one.
    if (wanted()) frame = requestAnimationFrame(tick);
    else {
      frame = 0;
      last = undefined;
      rareFrames = 0;
    }
  };
  const wake = () => {
    if (frame === 0 && wanted()) frame = requestAnimationFrame(tick);
  };
  const unsubscribe = session.subscribe(wake);
  wake();
  return () => {
    unsubscribe();
    cancelAnimationFrame(frame);
    clearTimeout(slice);
  };
}

/** What is in view comes first, then the rest of the run; not while a hand is dragging. */
function computeAhead(session: SessionStore, share: number, wasPressed: boolean): void {
  const state = session.getState();
  const { simulation, window, held, cursor } = state;
  if (simulation.status !== 'running') return session.computeReference(Math.max(FRAME_BUDGET_MS, share));
  const inView = Math.max(window.to, cursor);
  // The playhead has to leave the view before that follows it.
  const ahead = wasPressed && share > FRAME_BUDGET_MS ? inView + window.to - window.from : simulation.scenario.duration;
  const end = held === undefined ? ahead : inView;
  session.compute(end, Math.max(isHeading(state) ? HEADING_BUDGET_MS : FRAME_BUDGET_MS, share));
}

function moveOn(session: SessionStore, elapsedMs: number): void {
  const { cursor, simulation, window } = session.getState();
  if (isHeading(session.getState())) return;
  const next = Math.min(cursor + elapsedMs * 1000 * rateOf(session.getState()), Math.max(simulation.reached, 0));
  session.setState({ cursor: next, playing: next < endOf(simulation) });
  if ((next - cursor) * FEW_FRAMES > window.to - window.from) turnPage(session);
}

/** Whether the view had to follow the playhead: then all of it is drawn anew, which is enough for one task. */
function turnPage(session: SessionStore): boolean {
  const state = session.getState();
  const window = follow(state.window, state.cursor, state.simulation.scenario.duration);
  if (window === state.window || isHeading(state)) return false;
  session.setState({ window });
  return true;
}
