/** Pan, zoom and pinch by pointer and wheel, and messages drawn from lane to lane. */

import { type PointerEvent as ReactPointerEvent, type RefObject, useEffect, useEffectEvent, useRef } from 'react';
import type { Micros } from '../../../core/sim/scenario.ts';
import { type TimeScale, timeAt } from '../../../draw/timeline/scale.ts';
import { changeView, placeOf } from '../../../story/view/spacing.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { shift, zoom } from '../../../story/view/time-span.ts';
import { pointIn, screenScale } from '../../ui/on-screen.ts';
import { type Offset, useDrag } from '../../ui/use-drag.ts';
import type { Drawing } from '../sheet/use-drawing.ts';
import type { Spread } from './fingers.ts';
import { listenForFingers } from './fingers.ts';
import { listenForPinch } from './pinch.ts';
import { listenForWheel } from './wheel.ts';

interface GestureOptions {
  /** Receives wheel and pointer events. Presses on `[data-grip]` elements and buttons are ignored. */
  readonly root: RefObject<HTMLElement | null>;
  /** Its left edge is x = 0. */
  readonly plot: RefObject<HTMLElement | null>;
  /** Scrolls up and down with the pointer. */
  readonly body: RefObject<HTMLElement | null>;
  readonly scale: TimeScale;
  readonly window: TimeSpan;
  readonly duration: Micros;
  readonly ready: boolean;
  readonly onWindow: (window: TimeSpan) => void;
  readonly onTap: (event: PointerEvent) => void;
  /** Called on a long press. */
  readonly onLongPress: (event: PointerEvent) => void;
  readonly onPointerHover: (event: PointerEvent | undefined) => void;
  /** Handles drags that start on a lane. */
  readonly drawing: Drawing;
}

interface Press {
  readonly event: PointerEvent;
  /** The press is on the lanes, not on their labels. */
  readonly onPlot: boolean;
  mode: 'pan' | 'draw' | undefined;
  last: Offset;
}

/** `handlers` go on the root. */
export function useGestures(options: GestureOptions) {
  const { plot, body, drawing, onTap, onLongPress, onPointerHover } = options;
  const { zoomBy, slideBy } = useView(options);
  const drag = useDrag<Press>({
    slack: 'any',
    captures: 'move',
    grab: ({ nativeEvent: event }) => {
      if (!isFree(event.target)) return undefined;
      const onPlot = event.target instanceof Node && plot.current?.contains(event.target) === true;
      return { event, onPlot, mode: undefined, last: { x: 0, y: 0 } };
    },
    onLongPress: ({ event, onPlot }) => (onPlot ? () => onLongPress(event) : undefined),
    onStart: () => onPointerHover(undefined),
    onMove: (press, by, event) => {
      press.mode ??= press.onPlot && drawing.canStartAt(press.event, by) ? 'draw' : 'pan';
      if (press.mode === 'draw') return drawing.draw(press.event, event);
      slideBy((press.last.x - by.x) * screenScale(plot.current));
      if (body.current !== null) body.current.scrollTop -= by.y - press.last.y;
      press.last = by;
    },
    onDrop: (press, moved, event) => {
      if (press.mode === 'draw') drawing.finish(press.event, event);
      else if (!moved && press.onPlot) onTap(press.event);
    },
    onCancel: ({ mode, event }) => mode === 'draw' && drawing.finish(event, undefined),
  });
  const onFingers = (before: Spread, after: Spread) => {
    if (before.width > 8 && after.width > 8) zoomBy(before.width / after.width, after.x);
    slideBy(before.x - after.x);
  };
  useListeners(options, { zoomBy, slideBy, onFingers, onSecondFinger: drag.cancel });
  const onPointerMove = (event: ReactPointerEvent) => {
    if (event.buttons === 0) onPointerHover(event.nativeEvent);
    drag.handlers.onPointerMove(event);
  };
  return {
    isPanning: drag.dragged?.mode === 'pan',
    handlers: { ...drag.handlers, onPointerMove, onPointerLeave: () => onPointerHover(undefined) },
  };
}

/** Converts zooms and pans in screen pixels into changes of the time window. */
function useView({ plot, scale, window, duration, onWindow }: GestureOptions) {
  // Several events can arrive before the next render, so accumulate them in a ref.
  const live = useRef(window);
  live.current = window;
  const go = (change: (view: TimeSpan, length: number) => TimeSpan) => {
    live.current = changeView(scale.spacing, live.current, duration, change);
    onWindow(live.current);
  };
  const placeUnder = (clientX: number) => {
    const at = timeAt(scale, pointIn(plot.current, { clientX, clientY: 0 }).x);
    return placeOf(scale.spacing, Math.min(Math.max(at, live.current.from), live.current.to));
  };
  return {
    zoomBy: (factor: number, clientX: number) => go((view, length) => zoom(view, factor, placeUnder(clientX), length)),
    slideBy: (pixels: number) =>
      go((view, length) => shift(view, pixels / (scale.rate * screenScale(plot.current)), length)),
  };
}

interface Listeners extends ReturnType<typeof useView> {
  readonly onFingers: (before: Spread, after: Spread) => void;
  readonly onSecondFinger: () => void;
}

/** Adds native listeners where React's do not suffice: a non-passive wheel listener, and multi-touch gestures. */
function useListeners({ root, ready }: GestureOptions, listeners: Listeners): void {
  const onZoom = useEffectEvent(listeners.zoomBy);
  const onSlide = useEffectEvent(listeners.slideBy);
  const onMove = useEffectEvent(listeners.onFingers);
  const onStart = useEffectEvent(listeners.onSecondFinger);
  // biome-ignore lint/correctness/useExhaustiveDependencies: refs are stable, and `ready` tells when they are filled
  useEffect(() => {
    const element = root.current;
    if (element === null) return;
    const listening = new AbortController();
    const { signal } = listening;
    listenForWheel(element, signal, { onZoom: (by, x) => onZoom(by, x), onSlide: (pixels) => onSlide(pixels) });
    listenForFingers(element, signal, { isFree, onStart: () => onStart(), onMove: (from, to) => onMove(from, to) });
    listenForPinch(element, signal, (factor, { clientX }) => onZoom(1 / factor, clientX));
    return () => listening.abort();
  }, [ready]);
}

function isFree(target: EventTarget | null): boolean {
  return !(target instanceof Element && target.closest('[data-grip], button') !== null);
}
