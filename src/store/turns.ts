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
  const firsts = new WeakSet<() => void>();
  const drawSome = () => {
    const start = performance.now();
    let isFirst = false;
    try {
      for (const change of waiting) {
        waiting.delete(change);
        isFirst = firsts.delete(change);
        draw(change);
        if (isFirst || performance.now() - start > TURN_MS) break;
      }
    } finally {
      const tookMs = performance.now() - start;
      spentMs += tookMs;
      timer = waiting.size > 0 ? setTimeout(drawSome, isFirst || tookMs > FRAME_MS ? FRAME_MS : 0) : undefined;
    }
  };
  /** Whoever asks again before its turn keeps its place. `wait`: real ms before the first turn. */
  const ask = (change: () => void, wait = 0) => {
    waiting.add(change);
    if (timer === undefined) timer = setTimeout(drawSome, wait);
  };
  return {
    /** Real ms of all turns so far. */
    spentMs: () => spentMs,
    has: (change: () => void) => waiting.has(change),
    ask,
    /** Whether new parts still wait for their turn. */
    isOpening: () => [...waiting].some((change) => firsts.has(change)),
    /** A part that is new has a frame to itself: to lay it out takes longer than to build it. */
    appear(change: () => void): void {
      firsts.add(change);
      ask(change, FRAME_MS);
    },
    drop: (change: () => void) => waiting.delete(change),
  };
}
