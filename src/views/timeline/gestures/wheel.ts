/** Translates wheel and trackpad events into zooming and panning along the time axis. */

/** How fast the wheel zooms: a notch of 100 px makes a step of about 16 %. */
const WHEEL = 0.0015;
/** Pinching on a trackpad comes as small wheel steps. */
const PINCH = 0.01;
/** Height of a line, for wheels that count in lines, px. */
const LINE = 16;

interface WheelActions {
  /** Scales the time window by `factor` around `clientX`. */
  readonly onZoom: (factor: number, clientX: number) => void;
  /** Pans by this many screen pixels. */
  readonly onSlide: (pixels: number) => void;
}

export function listenForWheel(element: HTMLElement, signal: AbortSignal, { onZoom, onSlide }: WheelActions): void {
  const onWheel = (event: WheelEvent) => {
    event.preventDefault();
    const unit = event.deltaMode === 1 ? LINE : 1;
    const dx = event.deltaX * unit;
    const dy = event.deltaY * unit;
    if (event.ctrlKey || event.metaKey) onZoom(Math.exp(dy * PINCH), event.clientX);
    else if (event.shiftKey || Math.abs(dx) > Math.abs(dy)) onSlide(dx === 0 ? dy : dx);
    else onZoom(Math.exp(dy * WHEEL), event.clientX);
  };
  element.addEventListener('wheel', onWheel, { passive: false, signal });
}
