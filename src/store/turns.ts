/** Parts of a page take turns to show what has changed: between them the page hears keys and paints (docs/adr/0027). */

/** A task that has drawn for this long leaves the next part to another one, real ms. */
const TURN_MS = 6;

/** After a turn longer than a frame the next waits as long: else one frame would lay out and paint them all, real ms. */
const FRAME_MS = 16;

/** `draw` runs a change and draws what follows from it before it returns. */
export function createTurns(draw: (change: () => void) => void) {
  const waiting = new Set<() => void>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let spentMs = 0;
  const drawSome = () => {
    const start = performance.now();
    try {
      for (const change of waiting) {
        waiting.delete(change);
        draw(change);
        if (performance.now() - start > TURN_MS) break;
      }
    } finally {
      const tookMs = performance.now() - start;
      spentMs += tookMs;
      timer = waiting.size > 0 ? setTimeout(drawSome, tookMs > FRAME_MS ? FRAME_MS : 0) : undefined;
    }
  };
  return {
    /** Real ms of all turns so far. */
    spentMs: () => spentMs,
    has: (change: () => void) => waiting.has(change),
    /** Whoever asks again before its turn keeps its place. `wait`: real ms before the first turn. */
    ask(change: () => void, wait = 0): void {
      waiting.add(change);
      if (timer === undefined) timer = setTimeout(drawSome, wait);
    },
    drop: (change: () => void) => waiting.delete(change),
  };
}
