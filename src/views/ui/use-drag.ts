/** A drag hook. It captures the pointer until it is released or cancelled, or Escape is pressed. */

import { type PointerEvent, useRef, useState } from 'react';
import { afterLongPress } from './long-press.ts';
import { screenScale } from './on-screen.ts';
import { useListener } from './use-listener.ts';

/** A press that moves less than this is a click, in screen pixels. Touch needs more tolerance. */
const SLACK = { mouse: 4, touch: 8 } as const;

export interface Offset {
  readonly x: number;
  readonly y: number;
}

interface DragOptions<Grip> {
  /** Returns the drag state for a press, or undefined to ignore the press. */
  readonly grab: (event: PointerEvent) => Grip | undefined;
  /** Applies the drag threshold in any direction, or only along x. By default, any movement starts a drag. */
  readonly slack?: 'any' | 'x';
  /** When to capture the pointer. Defaults to `press`; `move` lets child elements still receive clicks. */
  readonly captures?: 'press' | 'move';
  /** Called on the first move beyond the threshold. */
  readonly onStart?: (grip: Grip) => void;
  /** `by` is the offset from the start of the drag, in the element's local pixels. */
  readonly onMove: (grip: Grip, by: Offset, event: PointerEvent) => void;
  /** The pointer was released. `moved` is false for a click. */
  readonly onDrop?: (grip: Grip, moved: boolean, event: PointerEvent) => void;
  /** The drag was cancelled by Escape or by the browser. */
  readonly onCancel?: (grip: Grip) => void;
  /** Returns the action for a long press, if any. */
  readonly onLongPress?: (grip: Grip) => (() => void) | undefined;
}

interface Press<Grip> {
  readonly grip: Grip;
  readonly pointer: number;
  readonly start: Offset;
  moved: boolean;
}

/** Returns the current drag state as `dragged`, and the `handlers` to put on the element. */
export function useDrag<Grip>(options: DragOptions<Grip>) {
  const { slack, captures = 'press', grab, onStart, onMove, onDrop, onCancel, onLongPress } = options;
  const press = useRef<Press<Grip>>(undefined);
  const [dragged, setDragged] = useState<Grip>();
  const release = () => {
    const last = press.current;
    press.current = undefined;
    setDragged(undefined);
    return last;
  };
  const cancel = () => {
    const last = release();
    if (last?.moved === true) onCancel?.(last.grip);
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    cancel();
  };
  useListener('keydown', dragged !== undefined && onCancel !== undefined && onKey, { capture: true });

  const onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0 || !event.isPrimary) return;
    const grip = grab(event);
    if (grip === undefined) return;
    if (captures === 'press') event.currentTarget.setPointerCapture(event.pointerId);
    const taken = { grip, pointer: event.pointerId, start: { x: event.clientX, y: event.clientY }, moved: false };
    press.current = taken;
    const longPress = onLongPress?.(grip);
    if (longPress === undefined) return;
    afterLongPress(event, () => {
      if (press.current !== taken || taken.moved) return;
      release();
      longPress();
    });
  };
  const onPointerMove = (event: PointerEvent) => {
    const held = press.current;
    if (held?.pointer !== event.pointerId) return;
    if (event.buttons === 0) return cancel(); // the pointerup event was missed
    const x = event.clientX - held.start.x;
    const y = event.clientY - held.start.y;
    if (!held.moved) {
      const least = event.pointerType === 'mouse' ? SLACK.mouse : SLACK.touch;
      if (slack !== undefined && Math.hypot(x, slack === 'x' ? 0 : y) < least) return;
      held.moved = true;
      if (captures === 'move') event.currentTarget.setPointerCapture(event.pointerId);
      setDragged(() => held.grip);
      onStart?.(held.grip);
    }
    const scale = screenScale(event.currentTarget);
    onMove(held.grip, { x: x / scale, y: y / scale }, event);
  };
  const onPointerUp = (event: PointerEvent) => {
    if (press.current?.pointer !== event.pointerId) return;
    const last = release();
    if (last !== undefined) onDrop?.(last.grip, last.moved, event);
  };
  return { dragged, cancel, handlers: { onPointerDown, onPointerMove, onPointerUp, onPointerCancel: cancel } };
}
