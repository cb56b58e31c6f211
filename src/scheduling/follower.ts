/** Lets costly work follow a moving pointer, and leaves most frames to what the pointer holds. */
import { onFrame } from './frame-loop.ts';

export interface Follower {
  /** Asks for a call. Requests that wait together get one. */
  readonly request: () => void;
  readonly cancel: () => void;
}

/** A call is painted when the second frame after it begins. At 60 Hz, that takes this long without any delay. */
const PAINTED = { frames: 2, ms: 34 } as const;
/** The pause after a call, as a multiple of the delay that it caused. */
const PAUSE = { delays: 3, maxMs: 600 } as const;
/** After this long without a request the pointer rests, and needs no frames. */
const REST_MS = 50;
/** Chromium runs no timers while input and frames fill its time. After this long, the call is made in a frame. */
const OVERDUE_MS = 100;

const waiting = new Set<() => void>();

/** Whether a pointer has moved on since its consequences were computed. */
export function isPointerAhead(): boolean {
  return waiting.size > 0;
}

/** Calls `follow` after a frame is painted. Its cost is measured until its own paint, so it includes rendering. */
export function createFollower(follow: () => void): Follower {
  let requestedAt = 0;
  let dueAt = 0;
  let calledAt = 0;
  let framesToPaint = 0;
  let stopFrames: (() => void) | undefined;
  let timer: { readonly id: ReturnType<typeof setTimeout>; readonly setAt: number } | undefined;
  const cancel = () => {
    clearTimeout(timer?.id);
    timer = undefined;
    waiting.delete(inFrame);
  };
  const call = () => {
    cancel();
    calledAt = performance.now();
    framesToPaint = PAINTED.frames;
    follow();
  };
  const inFrame = (): void => {
    const now = performance.now();
    if (framesToPaint > 0) {
      framesToPaint -= 1;
      if (framesToPaint > 0) return;
      dueAt = now + Math.min((now - calledAt - PAINTED.ms) * PAUSE.delays, PAUSE.maxMs);
    }
    if (!waiting.has(inFrame)) return stopFrames?.();
    // Input arrives just before a frame, so a busy page is not mistaken for a resting pointer.
    if (now >= dueAt || now - requestedAt >= REST_MS) timer ??= { id: setTimeout(call), setAt: now };
    if (timer !== undefined && now - timer.setAt >= OVERDUE_MS) call();
  };
  return {
    request() {
      requestedAt = performance.now();
      waiting.add(inFrame);
      stopFrames = onFrame(inFrame);
    },
    cancel,
  };
}
