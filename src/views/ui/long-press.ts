/** Detects a long press, the touch equivalent of a right click. */

/** The usual delay on phones. */
const LONG_PRESS_MS = 500;
/** The movement tolerated during a long press, px. */
const SLACK = 8;

type Press = Pick<PointerEvent, 'pointerId' | 'pointerType' | 'clientX' | 'clientY'>;

/** Calls `act` after a long press. Moving, lifting the finger or adding a second one cancels it. */
export function afterLongPress(press: Press, act: () => void): void {
  if (press.pointerType === 'mouse') return;
  const stop = () => {
    clearTimeout(timer);
    removeEventListener('pointermove', onMove, true);
    for (const end of ENDS) removeEventListener(end, stop, true);
  };
  const onMove = (event: PointerEvent) => {
    const moved = Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY);
    if (event.pointerId === press.pointerId && moved > SLACK) stop();
  };
  const timer = setTimeout(() => {
    stop();
    act();
  }, LONG_PRESS_MS);
  addEventListener('pointermove', onMove, true);
  for (const end of ENDS) addEventListener(end, stop, true);
}

const ENDS = ['pointerup', 'pointercancel', 'pointerdown'] as const;
