/** Handles on the faults that the lanes draw. They are for pointers: the keyboard has the fault track. */

import { createContext, memo, type PointerEvent, type RefObject, useContext, useRef } from 'react';
import { forGood } from '#strings/timeline-labels.ts';
import { type Box, boundsOf, padded } from '../../core/base/geometry.ts';
import { timeText } from '../../core/base/words.ts';
import type { Fault, Micros } from '../../core/model/scenario.ts';
import type { Line } from '../../core/sim/staging/lines.ts';
import { type TimeScale, xOf } from '../../draw/timeline/axes/scale.ts';
import { isPinned } from '../../draw/timeline/faults/fault-clips.ts';
import type { FaultGrip } from '../../draw/timeline/faults/fault-grips.ts';
import { isDividing } from '../../draw/timeline/faults/walls.ts';
import { useListener } from '../ui/use-listener.ts';
import { type LineClip, lineClip } from './fault-track/line-clips.ts';
import { useClipDrag } from './fault-track/use-clip-drag.ts';
import type { Extent } from './fault-track/use-held-box.ts';
import type { LineIntents } from './fault-track/use-line-intents.ts';
import styles from './lane-faults.module.css';

export interface FaultEditing {
  readonly duration: Micros;
  readonly intents: LineIntents;
  readonly onPan: (share: number) => void;
  /** Gives a press to the event or the arrow under it. Returns whether there is one. */
  readonly passOn: (event: globalThis.PointerEvent) => boolean;
}

/** Without it the faults are read-only. As a context, it does not draw the lanes again when it changes. */
export const FaultEditingContext = createContext<FaultEditing | undefined>(undefined);

interface LaneFaultsProps {
  readonly grips: readonly FaultGrip[];
  readonly faults: readonly Fault[];
  /** The index of the selected fault. */
  readonly selected: number | undefined;
  readonly scale: TimeScale;
  /** Where the lane area begins in the diagram, px. */
  readonly left: number;
  readonly height: number;
}

export const LaneFaults = memo(function LaneFaults({ grips, faults, selected, scale, left, height }: LaneFaultsProps) {
  const editing = useContext(FaultEditingContext);
  if (editing === undefined) return null;
  return (
    <div className={styles.faults} style={{ left, width: scale.width, height }} aria-hidden="true" data-slides>
      {faults.map((fault, index) => {
        const grip = grips.find((one) => one.index === index);
        // A drag selects its fault, which stays mounted when it leaves the view.
        if (grip === undefined && index !== selected) return null;
        // biome-ignore lint/suspicious/noArrayIndexKey: a fault is known by its index
        return <LaneFault key={index} {...{ ...editing, fault, index, grip, scale }} />;
      })}
    </div>
  );
});

interface LaneFaultProps extends FaultEditing {
  readonly fault: Fault;
  readonly index: number;
  readonly grip: FaultGrip | undefined;
  readonly scale: TimeScale;
}

function LaneFault({ fault, index, grip, passOn, ...props }: LaneFaultProps) {
  const { scale, duration, intents } = props;
  const element = useRef<HTMLDivElement>(null);
  const press = useRef<{ readonly event: globalThis.PointerEvent; readonly isOnLabel: boolean }>(undefined);
  const clip = lineClip(fault, index, 0, duration);
  const open = () => {
    if (press.current === undefined) return;
    const { event, isOnLabel } = press.current;
    if (!isOnLabel && passOn(event)) return;
    intents.onSelect(index);
    intents.onOpen(index, { x: event.clientX, y: event.clientY, width: 0, height: 0 });
  };
  // A fault on one message is drawn at that message, whatever its own time is.
  const isFixed = 'message' in fault && clip.instant;
  const heldBox = useRef<HTMLDivElement>(null);
  const extentOf = (line: Line) => heldExtent(lineClip(line, index, 0, duration), scale);
  const options = { ...props, clip, open, isFixed, heldBox, extentOf, onDragging: () => {} };
  const { held, handlers } = useClipDrag(element, options);
  // A second finger turns the press into a pinch.
  useListener('pointerdown', ({ isPrimary }) => isPrimary || handlers.onPointerCancel());
  const place = useRef<Box>(undefined);
  if (grip !== undefined) place.current = boundsOf(grip.boxes.length > 0 ? grip.boxes : grip.labels);
  const onPointerDown = (event: PointerEvent) => {
    const isOnLabel = event.target instanceof Element && event.target.matches('[data-label]');
    press.current = { event: event.nativeEvent, isOnLabel };
    handlers.onPointerDown(event);
  };
  return (
    <div
      ref={element}
      className={styles.fault}
      data-lane-fault={index}
      data-pinned={isFixed || isPinned(fault) ? '' : undefined}
      {...{ ...handlers, onPointerDown }}
    >
      {grip && <Handles {...{ grip, clip, scale }} isFence={isDividing(fault)} />}
      {held && place.current && (
        <Held ref={heldBox} clip={lineClip(held, index, 0, duration)} place={place.current} scale={scale} />
      )}
    </div>
  );
}

interface HandlesProps {
  readonly grip: FaultGrip;
  readonly clip: LineClip;
  readonly scale: TimeScale;
  /** The inside of a fence is left for panning. */
  readonly isFence: boolean;
}

/** An end has a handle only where it is drawn: not outside the window, and not behind the veil. */
function Handles({ grip: { boxes, labels }, clip, scale, isFence }: HandlesProps) {
  const ends = (['from', 'to'] as const).flatMap((part) =>
    boxes
      .map((box) => ({ part, box: { ...box, x: part === 'from' ? box.x : box.x + box.width, width: 0 } }))
      .filter(({ box }) => Math.abs(box.x - xOf(scale, clip[part])) < 0.5),
  );
  const handles: readonly { readonly part: string; readonly box: Box; readonly isLabel?: true }[] = [
    ...(isFence ? [] : boxes).map((box) => ({ part: 'body', box })),
    ...labels.map((box) => ({ part: 'body', box: padded(box, 3), isLabel: true as const })),
    ...ends,
  ];
  return handles.map(({ part, box: { x, y, width, height }, isLabel }, place) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: handles have no state
    <div key={place} data-part={part} data-label={isLabel} style={{ left: x, top: y, width, height }} />
  ));
}

interface HeldProps {
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly clip: LineClip;
  readonly place: Box;
  readonly scale: TimeScale;
}

/** The fault under the pointer, with its times. The lanes follow as the run is computed. */
function Held({ ref, clip, place, scale }: HeldProps) {
  const { x, width } = heldExtent(clip, scale);
  return (
    <div ref={ref} className={styles.held} style={{ left: x, top: place.y, width, height: place.height }} data-held>
      <span>
        {timeText(clip.from)}
        {!clip.instant && ` – ${clip.open ? forGood : timeText(clip.to)}`}
      </span>
    </div>
  );
}

function heldExtent({ from, to }: LineClip, scale: TimeScale): Extent {
  const x = Math.max(xOf(scale, from), -2);
  return { x, width: Math.min(xOf(scale, to), scale.width + 2) - x };
}
