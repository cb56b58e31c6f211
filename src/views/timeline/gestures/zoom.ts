/** Zooming and panning along the time axis, by wheel and by two fingers. A single pointer may also draw, or scroll the page. */

import { type D3ZoomEvent, select, zoom, zoomIdentity } from 'd3';
import { listenForPinch } from './pinch.ts';

interface ZoomActions {
  /** Whether a press on this target may start a gesture. */
  readonly isFree: (target: EventTarget | null) => boolean;
  /** What was at `clientX` on the screen is to be at `clientX × factor + shift`. */
  readonly onChange: (factor: number, shift: number) => void;
}

/** Height of a line, for wheels that count in lines, px. */
const LINE = 16;
/** Doublings of the scale for each pixel, line or page of the wheel, by `deltaMode`, as in d3-zoom. */
const WHEEL_RATES: readonly number[] = [0.002, 0.05, 1];
/** A pinch on a trackpad arrives as small turns of the wheel with `ctrlKey`. */
const PINCH_GAIN = 10;

/**
 * Keys and links change the view too, so only changes are reported. D3 follows the fingers, from a fresh transform for
 * each gesture: one that keeps growing loses its precision.
 */
export function listenForZoom(element: HTMLElement, signal: AbortSignal, { isFree, onChange }: ZoomActions): void {
  let before = zoomIdentity;
  const behaviour = zoom<HTMLElement, unknown>()
    .touchable(true)
    .filter((event: MouseEvent | TouchEvent) => 'touches' in event && event.touches.length > 1 && isFree(event.target))
    .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => {
      const { left } = element.getBoundingClientRect();
      const factor = transform.k / before.k;
      onChange(factor, left + transform.x - (left + before.x) * factor);
      before = transform;
    })
    .on('end', () => {
      before = zoomIdentity;
      // `behaviour.transform` would start and end another gesture.
      select(element).property('__zoom', zoomIdentity);
    });
  select(element).call(behaviour).on('dblclick.zoom', null);
  signal.addEventListener('abort', () => select(element).on('.zoom', null));
  const zoomAt = (factor: number, { clientX }: { readonly clientX: number }): void =>
    onChange(factor, clientX * (1 - factor));
  const onWheel = (event: WheelEvent) => {
    event.preventDefault();
    if (isSideways(event)) onChange(1, -(event.deltaX || event.deltaY) * (event.deltaMode === 1 ? LINE : 1));
    else if (event.deltaY !== 0) zoomAt(wheelFactor(event), event);
  };
  element.addEventListener('wheel', onWheel, { passive: false, signal });
  listenForPinch(element, signal, zoomAt);
}

function wheelFactor({ deltaY, deltaMode, ctrlKey }: WheelEvent): number {
  return 2 ** (-deltaY * (WHEEL_RATES[deltaMode] ?? 1) * (ctrlKey ? PINCH_GAIN : 1));
}

function isSideways({ ctrlKey, metaKey, shiftKey, deltaX, deltaY }: WheelEvent): boolean {
  return !ctrlKey && !metaKey && (shiftKey || Math.abs(deltaX) > Math.abs(deltaY));
}
