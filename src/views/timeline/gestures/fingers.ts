/** Tracks two-finger touch gestures for zooming and panning. A gesture lasts until both fingers are lifted. */

/** The midpoint of the fingers and the distance between them, in screen pixels. */
export interface Spread {
  readonly x: number;
  readonly width: number;
}

interface FingerActions {
  /** Whether a touch on this target may start a gesture. */
  readonly isFree: (target: EventTarget | null) => boolean;
  /** The second finger is down. */
  readonly onStart: () => void;
  readonly onMove: (before: Spread, after: Spread) => void;
}

export function listenForFingers(element: HTMLElement, signal: AbortSignal, actions: FingerActions): void {
  const { isFree, onStart, onMove } = actions;
  const fingers = new Map<number, number>();
  let both = false;
  const down = (event: PointerEvent) => {
    if (event.pointerType === 'mouse' || !isFree(event.target)) return;
    if (event.isPrimary) fingers.clear();
    fingers.set(event.pointerId, event.clientX);
    if (fingers.size !== 2) return;
    both = true;
    onStart();
  };
  const move = (event: PointerEvent) => {
    if (!fingers.has(event.pointerId)) return;
    const before = spreadOf(fingers);
    fingers.set(event.pointerId, event.clientX);
    if (both) onMove(before, spreadOf(fingers));
  };
  const up = (event: PointerEvent) => {
    fingers.delete(event.pointerId);
    if (fingers.size === 0) both = false;
  };
  // A long press opens its target, so suppress the browser's context menu.
  const menu = (event: MouseEvent) => {
    if (fingers.size > 0) event.preventDefault();
  };
  element.addEventListener('pointerdown', down, { signal });
  element.addEventListener('pointermove', move, { signal });
  element.addEventListener('pointerup', up, { signal });
  element.addEventListener('pointercancel', up, { signal });
  element.addEventListener('contextmenu', menu, { signal });
}

function spreadOf(fingers: ReadonlyMap<number, number>): Spread {
  const [first = 0, second = first] = fingers.values();
  return { x: (first + second) / 2, width: Math.abs(first - second) };
}
