/** How a frame behaves towards the page around it. Each function returns one that stops it. */
import { session } from '../../document/session/session.ts';

/** The visible share of a frame at which it starts and stops playing. They differ, so that it does not stutter. */
const VISIBLE = { starts: 0.5, stops: 0.25 } as const;
/** A taller frame counts as this tall, because half of it may never fit on the screen. px. */
const FULL_HEIGHT = 500;
const THRESHOLDS = Array.from({ length: 21 }, (_, step) => step / 20);

/** A run that the reader has paused stays paused. */
export function playOnlyInView(): () => void {
  let visible = 0;
  const observer = new IntersectionObserver(
    (entries) => {
      const height = entries.at(-1)?.intersectionRect.height ?? 0;
      visible = height === 0 ? 0 : height / Math.min(innerHeight, FULL_HEIGHT);
      if (visible < VISIBLE.stops) session.suspend();
      if (visible >= VISIBLE.starts) session.resume();
    },
    { threshold: THRESHOLDS },
  );
  session.suspend();
  observer.observe(document.documentElement);
  // A lesson starts to play later, once its run is computed.
  const unsubscribe = session.subscribe(({ playing }) => playing && visible === 0 && session.suspend());
  return () => {
    observer.disconnect();
    unsubscribe();
  };
}

/** The wheel and a vertical swipe scroll the host. Ctrl and Shift with the wheel still zoom and pan the timeline. */
export function leaveScrollingToHost(): () => void {
  const onWheel = (event: WheelEvent) => {
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey) event.stopPropagation();
  };
  const { style } = document.documentElement;
  style.setProperty('--page-gestures', 'pan-y');
  addEventListener('wheel', onWheel, { capture: true, passive: true });
  return () => {
    style.removeProperty('--page-gestures');
    removeEventListener('wheel', onWheel, { capture: true });
  };
}

/** A click does not move the focus into the frame, so a slide show's keys still work after Play. Tab does enter it. */
export function leaveFocusToHost(): () => void {
  const onMouseDown = (event: MouseEvent) => {
    const isField =
      event.target instanceof Element && event.target.closest('input, select, textarea, [contenteditable]');
    if (!isField && !document.hasFocus()) event.preventDefault();
  };
  addEventListener('mousedown', onMouseDown);
  return () => removeEventListener('mousedown', onMouseDown);
}
