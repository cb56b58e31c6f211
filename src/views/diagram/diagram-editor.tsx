/** The plain diagram with its handles. On a sheet, the pointer also draws. */

import { type KeyboardEvent, useMemo, useState } from 'react';
import type { Point } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { drawLaneNames, drawLayout } from '../../draw/diagram/space-time/draw-layout.ts';
import type { Layout } from '../../draw/diagram/space-time/layout.ts';
import { circle, line, pathThrough } from '../../draw/shapes.ts';
import { drawn } from '../shapes.tsx';
import styles from './diagram.module.css';
import { FittedDrawing } from './fitted-drawing.tsx';
import { Handles } from './handles.tsx';
import { type DiagramPart, type Handle, handlesOf, REACH, shiftOf } from './parts.ts';
import { movedByKey, strokesAt } from './sheet-edits.ts';
import { type PointerOptions, usePointer } from './use-pointer.ts';

interface EditorProps extends PointerOptions {
  /** A line marks this time. */
  readonly playhead: TrueTime | undefined;
  readonly open: DiagramPart | undefined;
  readonly onErase: (part: DiagramPart) => void;
  /** These dots of a sheet are ringed after a press on `dot`, while its menu is open, and in rows while one points at it. */
  readonly concurrentWith: (dot: number) => readonly number[];
}

/** How far a key moves a message's label, px. */
const KEY_SHIFT = 6;

export function DiagramEditor(props: EditorProps) {
  const { layout, sheet, playhead, open, onOpen, onDraw, onShift } = props;
  const { bounds, lanes, dots } = layout;
  const drawing = useMemo(() => drawLayout(layout), [layout]);
  const head = useMemo(() => drawLaneNames(layout), [layout]);
  const handles = useMemo(() => handlesOf(layout), [layout]);
  const across = playhead === undefined ? [] : lanes.map((_, lane) => layout.pointAt(lane, playhead));
  const onMove = (handle: Handle, { x, y }: Point) => {
    const dot = handle.of === 'dot' ? dots[handle.index] : undefined;
    if (sheet && dot) onDraw(movedByKey(sheet, dot, layout.unturned({ x, y }).x || x + y));
    else onShift(handle, shiftOf(layout, handle, { x: x * KEY_SHIFT, y: y * KEY_SHIFT }));
  };
  const keyOf = ({ of, index }: DiagramPart) => {
    const [stroke] = sheet && of === 'dot' ? strokesAt(sheet, dots[index]) : [];
    return stroke ? `${stroke.fault} ${dots[index]?.events?.includes(stroke.stamps.from)}` : `${of} ${index}`;
  };
  const [pointed, setPointed] = useState<string>();
  const [pressed, setPressed] = useState<string>();
  // As on the timeline, a press on an event compares it with the others. A second press opens its menu.
  const press: EditorProps['onOpen'] = (part, anchor) => {
    const compares = sheet !== undefined && part.of === 'dot' && keyOf(part) !== pressed;
    setPressed(compares ? keyOf(part) : undefined);
    if (!compares) onOpen(part, anchor);
  };
  const { preview, drawn: latest, handlers } = usePointer({ ...props, onOpen: press }, handles);
  const asked =
    open ?? handles.find((one) => keyOf(one) === (pressed ?? (sheet?.choices.hasRows ? pointed : undefined)));
  const ringed =
    sheet && asked?.of === 'dot' ? props.concurrentWith(asked.index).flatMap((dot) => dots[dot] ?? []) : [];
  const rings = ringed.map((dot) => circle(dot, REACH, { stroke: 'accent', strokeWidth: 2.5 }));
  return (
    <FittedDrawing
      drawing={drawing}
      head={head}
      follows={playhead === undefined ? undefined : placeOfTime(layout, playhead)}
      role="group"
      {...handlers}
      {...(sheet && { tabIndex: -1, onKeyDown: keepTyping })}
    >
      <g transform={`translate(${-bounds.x} ${-bounds.y})`} ref={sheet && keepTouches}>
        {sheet && (
          <path
            className={styles.lane}
            d={lanes.map(({ ends }) => pathThrough(ends)).join('')}
            strokeWidth={3 * REACH}
          />
        )}
        <Handles
          {...{ handles, open, onOpen, onMove, keyOf }}
          onPoint={setPointed}
          drawn={latest}
          onErase={props.onErase}
        />
        <g className={styles.overlay}>
          {drawn([line(across, { stroke: 'accent', opacity: 0.5 }), ...rings, ...preview])}
        </g>
      </g>
    </FittedDrawing>
  );
}

/** In the coordinates of the drawing. */
export function placeOfTime({ pointAt, bounds }: Layout, at: TrueTime): Point {
  const { x, y } = pointAt(0, at);
  return { x: x - bounds.x, y: y - bounds.y };
}

/** A label that is typed after a drag has missed must not run the page's shortcuts. */
function keepTyping(event: KeyboardEvent): void {
  if (event.target !== event.currentTarget || event.key.length > 1 || event.ctrlKey || event.metaKey) return;
  event.stopPropagation();
  event.preventDefault();
}

/** A finger on a lane draws, and elsewhere it scrolls. `touch-action` has no effect inside an SVG. */
function keepTouches(group: SVGElement | null): void {
  group?.addEventListener('touchmove', preventDefault, { passive: false });
}

function preventDefault(event: Event): void {
  event.preventDefault();
}
