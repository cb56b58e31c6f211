/**
 * Pointer handling for a scene. A click opens the target hit on pointerdown; dragging the background draws a stroke,
 * and dragging a process or a fault's symbol moves it.
 */

import { type MouseEvent, type PointerEvent, type RefObject, useState } from 'react';
import { type Box, distance, distanceToBox, type Point } from '../../core/base/geometry.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { FaultStop } from '../../draw/scene/picture.ts';
import type { Selection, Target } from '../../story/view/selection.ts';
import type { Anchor } from '../intents.ts';
import { pointIn, screenScale } from '../ui/on-screen.ts';
import { useDrag } from '../ui/use-drag.ts';
import { cutAcross, type ProcessPositions } from './cut-across.ts';
import type { Placing } from './use-places.ts';

/** The hit-testing interface of a drawing, in its pixels. */
export interface Surface extends ProcessPositions {
  boxOf(process: ProcessId): Box | undefined;
  /** `pressedAt` is the real time of a press. With it, recent positions of moving targets also count. */
  pick(point: Point, pressedAt?: number): Target | undefined;
  /** The time under a point of a chart. */
  timeAt(point: Point): number | undefined;
  /** undefined: the process cannot be moved. */
  placerOf(process: ProcessId): Placer | undefined;
  gripOf(fault: number): FaultGrip | undefined;
}

/** The place of a process that is dragged by so many pixels. */
type Placer = (by: Point) => Point;

/** A fault's symbol, and the places on its lane to which it can be moved. */
interface FaultGrip extends Point {
  readonly index: number;
  readonly stops: readonly FaultStop[];
}

export interface FaultDrag extends FaultGrip {
  readonly stop: FaultStop;
}

export interface StageActions {
  readonly onSelect: (target: Selection) => void;
  readonly onOpen: (target: Target, anchor: Anchor) => void;
  readonly onSeek?: ((at: number) => void) | undefined;
  onCutAcross?: (groups: ProcessId[][]) => void;
  readonly onMoveFault?: ((index: number, at: TrueTime) => void) | undefined;
}

interface Press {
  readonly target: Target | undefined;
  readonly grip: FaultGrip | undefined;
  readonly placer: Placer | undefined;
  readonly start: Point;
  readonly anchor: Anchor;
}

/** The minimum distance between a stroke's points, px. */
const SPACING = 5;

export function useStagePointer(
  svg: RefObject<SVGSVGElement | null>,
  surface: Surface,
  actions: StageActions,
  placing?: Placing,
) {
  const [stroke, setStroke] = useState<readonly Point[]>();
  const [moved, setMoved] = useState<FaultDrag>();
  const [hover, setHover] = useState<Target>();
  const spotOf = (event: { readonly clientX: number; readonly clientY: number }) => pointIn(svg.current, event);

  const open = (target: Target, anchor: Anchor) => {
    actions.onSelect(target);
    actions.onOpen(target, anchor);
  };
  const seek = (point: Point) => {
    const at = surface.timeAt(point);
    if (at !== undefined) actions.onSeek?.(at);
  };
  const clear = () => {
    setStroke(undefined);
    setMoved(undefined);
    placing?.cancel();
  };
  const drag = useDrag<Press>({
    slack: 'any',
    grab: (event) => {
      if (event.ctrlKey) return undefined;
      const press = pressOn(surface, event, svg.current, actions);
      if (press.target === undefined) seek(press.start);
      return press;
    },
    onLongPress: ({ target, anchor }) => target && (() => open(target, anchor)),
    onMove: ({ target, grip, placer, start }, by, event) => {
      if (placer && target?.kind === 'process') return placing?.show(target.process, placer(by));
      if (grip !== undefined) return setMoved(draggedTo(grip, spotOf(event)));
      if (target?.kind === 'fault' || (target?.kind === 'process' && isOn(start, target.process, surface))) return;
      const point = spotOf(event);
      if (surface.timeAt(start) !== undefined) return seek({ ...start, x: point.x });
      setStroke((points = [start]) =>
        distance(points[points.length - 1] as Point, point) < SPACING ? points : [...points, point],
      );
    },
    onDrop: ({ target, anchor, placer, start }, isDragged, event) => {
      clear();
      const { x, y } = spotOf(event);
      if (isDragged && placer && target?.kind === 'process')
        placing?.keep(target.process, placer({ x: x - start.x, y: y - start.y }));
      else if (moved !== undefined) actions.onMoveFault?.(moved.index, moved.stop.at);
      else if (stroke !== undefined) cutAlong(stroke, surface, actions);
      else if (target === undefined) actions.onSelect(undefined);
      else open(target, anchor);
    },
    onCancel: clear,
  });
  const onPointerMove = (event: PointerEvent) => {
    if (event.buttons === 0) setHover((last) => keepSame(last, surface.pick(spotOf(event))));
    drag.handlers.onPointerMove(event);
  };
  const onContextMenu = (event: MouseEvent) => {
    const target = surface.pick(spotOf(event));
    if (target === undefined) return;
    event.preventDefault();
    drag.cancel();
    open(target, anchorOf(target, event, surface, svg.current));
  };
  const onPointerLeave = () => setHover(undefined);
  return { stroke, moved, hover, handlers: { ...drag.handlers, onPointerMove, onPointerLeave, onContextMenu } };
}

function pressOn(surface: Surface, event: PointerEvent, svg: SVGSVGElement | null, actions: StageActions): Press {
  const start = pointIn(svg, event);
  const target = surface.pick(start, performance.now());
  const grip = target?.kind === 'fault' && actions.onMoveFault ? surface.gripOf(target.fault) : undefined;
  const placer =
    target?.kind === 'process' && isOn(start, target.process, surface) ? surface.placerOf(target.process) : undefined;
  return { target, grip, placer, start, anchor: anchorOf(target, event, surface, svg) };
}

/** A process can also be pressed at its text block or its log, but a drag from there is a stroke. */
function isOn(point: Point, process: ProcessId, surface: Surface): boolean {
  const box = surface.boxOf(process);
  return box !== undefined && distanceToBox(point, box) <= SPACING;
}

function draggedTo(grip: FaultGrip, { x }: Point): FaultDrag | undefined {
  const [stop] = grip.stops.toSorted((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x));
  return stop && { ...grip, stop };
}

function cutAlong(stroke: readonly Point[], surface: Surface, actions: StageActions): void {
  const { groups } = cutAcross(stroke, surface);
  if (groups.length > 1) actions.onCutAcross?.(groups);
}

/** The popover's anchor: a process's box, or the pointer position for links and messages. */
function anchorOf(
  target: Target | undefined,
  at: { readonly clientX: number; readonly clientY: number },
  surface: Surface,
  svg: SVGSVGElement | null,
): Anchor {
  const box = target?.kind === 'process' ? surface.boxOf(target.process) : undefined;
  if (box === undefined || svg === null) return { x: at.clientX - 8, y: at.clientY - 8, width: 16, height: 16 };
  const { left, top } = svg.getBoundingClientRect();
  const scale = screenScale(svg);
  return { x: left + box.x * scale, y: top + box.y * scale, width: box.width * scale, height: box.height * scale };
}

/** Keeps the object identity of an unchanged target, to avoid a render. */
function keepSame(last: Target | undefined, next: Target | undefined): Target | undefined {
  return keyOf(last) === keyOf(next) ? last : next;
}

/** The key of the scene item for a target. */
export function keyOf(target: Selection): string | undefined {
  switch (target?.kind) {
    case 'process':
      return target.process;
    case 'link':
      return `${target.from}-${target.to}`;
    case 'message':
      return `${target.message}#${target.copy}`;
    case 'fault':
      return `fault ${target.fault}`;
    default:
      return undefined;
  }
}

/** A selected event highlights its message if that is drawn, and otherwise its process. */
export function selectedKey(
  selection: Selection,
  trace: Trace | undefined,
  targets: readonly (readonly Target[])[],
): string | undefined {
  if (selection?.kind !== 'event') return keyOf(selection);
  if (trace === undefined || selection.event >= trace.length) return undefined;
  const { event } = selection;
  const isMessage = ['send', 'receive', 'lost'].includes(trace.kind(event));
  const key = isMessage ? `${trace.address(event)}#${Math.max(1, trace.copy(event))}` : undefined;
  return targets.flat().some((target) => keyOf(target) === key) ? key : trace.lanes[trace.lane(event)];
}
