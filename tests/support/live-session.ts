/** A session that is played frame by frame, as the page does it. */
import { sessionPlayer } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session/session.ts';

const FRAME_MS = 100;

export function liveSession({ scenario, protocol }, session = createSession(scenario, protocol)) {
  const player = sessionPlayer(session);
  const compute = () => {
    while (player.needsComputing()) player.compute(50);
  };
  /** Plays for so many real seconds, or until it pauses or `isDone`. */
  const play = (seconds: number, isDone = (_state) => false) => {
    if (!player.isPlaying()) session.play();
    for (let ms = 0; ms < seconds * 1000 && player.isPlaying() && !isDone(session.getState()); ms += FRAME_MS) {
      compute();
      player.move(FRAME_MS);
    }
    compute();
    return session.getState();
  };
  compute();
  return { session, compute, play };
}
