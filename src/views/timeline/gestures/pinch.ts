/** Handles trackpad pinches in Safari, which fires gesture events. Other browsers fire wheel events with `ctrlKey`. */

/** Neither in the standard nor in TypeScript's list of events. */
interface GestureEvent extends Event {
  /** The distance between the fingers, relative to the start of the gesture. */
  readonly scale: number;
  readonly clientX: number;
}

/** `onPinch` receives the scale factor since its previous call. */
export function listenForPinch(
  element: EventTarget,
  signal: AbortSignal,
  onPinch: (factor: number, place: { readonly clientX: number }) => void,
): void {
  let before = 1;
  const onStart = (event: Event) => {
    event.preventDefault(); // otherwise the whole page zooms
    before = 1;
  };
  const onChange = (event: Event) => {
    event.preventDefault();
    const { scale, clientX } = event as GestureEvent;
    if (!(scale > 0)) return;
    onPinch(scale / before, { clientX });
    before = scale;
  };
  element.addEventListener('gesturestart', onStart, { signal });
  element.addEventListener('gesturechange', onChange, { signal });
}
