/** To scroll or to measure what was just drawn lays it out in the task that drew it; the frame does so anyway. */

/** Calls `act` before the element is next painted, and whenever its size changes; the returned function stops that. */
export function whenLaidOut(element: Element, act: () => void): () => void {
  const observer = new ResizeObserver(act);
  observer.observe(element);
  return () => observer.disconnect();
}
