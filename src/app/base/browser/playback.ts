/** Runs a player on the page's frame loop and scheduler. */
import { onFrame } from '../../../scheduling/frame-loop.ts';
import { schedule, timeLeft } from '../../../scheduling/scheduler.ts';
import type { Player } from '../../../store/playback.ts';

/** The returned function stops it. */
export function runPlayback(player: Player): () => void {
  let stopMoving: (() => void) | undefined;
  let isComputing = false;
  let isActive = true;
  function* compute() {
    try {
      while (isActive && player.needsComputing()) {
        player.compute(timeLeft());
        yield;
      }
    } finally {
      isComputing = false;
    }
  }
  const update = () => {
    if (player.isPlaying()) stopMoving = onFrame(player.move);
    else stopMoving?.();
    if (isComputing || !player.needsComputing()) return;
    isComputing = true;
    void schedule(compute());
  };
  const unsubscribe = player.subscribe(update);
  update();
  return () => {
    unsubscribe();
    stopMoving?.();
    isActive = false;
  };
}
