/** The pointer on the plain diagram. A press opens a menu, and a label is dragged. On a sheet the lanes draw, unless Shift is held. Any other drag adds a mark. */

import { type PointerEvent, useState } from 'react';
import { distanceToBox, type Point } from '../../core/base/geometry.ts';
import type { Redrawing } from '../../core/sim/strokes/strokes.ts';
import type { Layout } from '../../draw/diagram/space-time/layout.ts';
import { drawArrow } from '../../draw/scene/elements/arrow.ts';
import { circle, line, rect, type Shape } from '../../draw/shapes.ts';
import type { Anchor } from '../intents.ts';
import { pointIn } from '../ui/on-screen.ts';
import { useDrag } from '../ui/use-drag.ts';
import { type Addition, added, addedPart, previewOfAdded } from './added-marks.ts';
import { type DiagramPart, distanceToLane, dotAt, type Handle, handleAt, REACH, shiftOf } from './parts.ts';
import { type Drag, drawnPart, redrawingForDrag, redrawingForPress, type Sheet } from './sheet-edits.ts';

export interface PointerOptions {
  readonly layout: Layout;
  readonly sheet: Sheet | undefined;
  /** A press beside a menu only closes that. */
  readonly hasMenu: boolean;
  readonly onOpen: (part: DiagramPart, anchor: Anchor) => void;
  readonly onDraw: (change: Redrawing | undefined) => void;
  readonly onAdd: (addition: Addition) => void;
  readonly onShift: (part: DiagramPart, shift: Point | undefined) => void;
}

/** Returns the `preview` of a drag, the part that was `drawn` last while it has had no menu, and the `handlers` for the SVG. */
export function usePointer(
  { layout, sheet, hasMenu, onOpen, onDraw, onAdd, onShift }: PointerOptions,
  handles: readonly Handle[],
) {
  const [preview, setPreview] = useState<readonly Shape[]>([]);
  const [latest, setLatest] = useState<Redrawing | Addition>();
  if (hasMenu && latest) setLatest(undefined);
  const draw = (change: Redrawing | undefined) => {
    setLatest(change);
    onDraw(change);
  };
  const add = (addition: Addition | undefined) => {
    setLatest(addition);
    if (addition) onAdd(addition);
  };
  const pointOf = (event: PointerEvent): Point => {
    const { x, y } = pointIn(event.currentTarget, event);
    const corner = svgOf(event).viewBox.baseVal;
    return { x: x + corner.x + layout.bounds.x, y: y + corner.y + layout.bounds.y };
  };
  const { handlers } = useDrag({
    slack: 'any',
    grab: (event) => {
      const start = pointOf(event);
      const { lane } = layout.spotAt(start);
      const far = distanceToLane(layout, lane, start);
      const held = handles.find(
        ({ of, label }) =>
          far > REACH && (of === 'dot' || of === 'arrow') && label && distanceToBox(start, label) === 0,
      );
      const isPointer = event.shiftKey || dotAt(layout, start) !== undefined;
      const isOnLane = far <= 1.5 * REACH && !event.shiftKey;
      return { start, way: [] as Point[], isPointer, lane, held, hasMenu, hasLeft: false, isOnLane };
    },
    onMove: (grip, _, event) => {
      const end = pointOf(event);
      const { label } = grip.held ?? {};
      grip.way.push(end);
      grip.hasLeft ||= distanceToLane(layout, grip.lane, end) > 2 * REACH;
      if (label)
        setPreview([
          rect({ ...label, x: label.x + end.x - grip.start.x, y: label.y + end.y - grip.start.y }, 3, {
            stroke: 'accent',
          }),
        ]);
      else if (sheet && grip.isOnLane && !takesLabel(sheet, { ...grip, end }))
        setPreview(previewOf(sheet, { ...grip, end }));
      else setPreview(previewOfAdded(layout, { ...grip, end }));
    },
    onDrop: (grip, moved, event) => {
      setPreview([]);
      const { start, held } = grip;
      const end = pointOf(event);
      const isOnLane = grip.isOnLane && !(sheet && takesLabel(sheet, { ...grip, end }));
      const handle = moved ? undefined : handleAt(layout, handles, start);
      // Typing labels only what this drag draws, and not the part on which it began.
      if (moved && !held) svgOf(event).focus({ preventScroll: true });
      if (handle) onOpen(handle, { x: event.clientX, y: event.clientY, width: 0, height: 0 });
      else if (held) onShift(held, shiftOf(layout, held, { x: end.x - start.x, y: end.y - start.y }));
      else if (sheet && isOnLane && moved) draw(redrawingForDrag(sheet, { ...grip, end }));
      else if (sheet && isOnLane && !grip.hasMenu) draw(redrawingForPress(sheet, start));
      else if (moved) add(added(layout, { ...grip, end }));
    },
    onCancel: () => setPreview([]),
  });
  const drawn = latest && ('of' in latest ? addedPart(layout, latest) : sheet && drawnPart(sheet, latest));
  return { preview, drawn, handlers };
}

function svgOf({ currentTarget }: PointerEvent): SVGSVGElement {
  return currentTarget as SVGSVGElement; // it has the handlers
}

/** A bar has the label of its first event. So from a labelled event, the drag adds an arrow, which has its own. */
function takesLabel(sheet: Sheet, drag: Drag): boolean {
  return (
    redrawingForDrag(sheet, drag)?.bar !== undefined &&
    dotAt(sheet.layout, drag.start)?.words?.lines !== undefined &&
    !sheet.choices.hasNumbers
  );
}

function previewOf(sheet: Sheet, drag: Drag): readonly Shape[] {
  const { stroke, bar } = redrawingForDrag(sheet, drag) ?? {};
  const [from, to] = bar ?? [stroke?.from, stroke?.to];
  const ends = [from, to].flatMap((spot) =>
    spot ? sheet.layout.pointAt(sheet.choices.lanes.indexOf(spot.process), spot.at) : [],
  );
  if (bar) return [line(ends, { stroke: 'accent', strokeWidth: REACH, opacity: 0.4 })];
  return [
    ...drawArrow(from ? ends : [drag.start, drag.end], 'accent', { strokeWidth: 2, dash: from ? undefined : '3 4' }),
    ...ends.map((end) => circle(end, 4.5, { fill: 'accent' })),
  ];
}
