/** The ends of a sheet's events and messages, as tab stops that the keyboard moves and deletes. */
import type { KeyboardEvent } from 'react';
import { list } from '#language';
import * as clocks from '#strings/common-logical-clocks.ts';
import * as strings from '#strings/sheet.ts';
import { clockText, type StampDetail } from '../../../core/model/trace/logical-clock.ts';
import type { Diagram } from '../use-diagram.ts';
import styles from './sheet.module.css';
import { type Handle, moved, movedToLane, pointOf, withNextReceiver } from './sheet.ts';

/** How far an arrow key moves an event, without and with Shift, px. */
const STEP = { small: 16, large: 80 } as const;

export function SheetHandles({ diagram }: { readonly diagram: Diagram }) {
  const { plane, handles, nextFocus, apply } = diagram.drawing;
  const onKeyDown = (event: KeyboardEvent, handle: Handle) => {
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event;
    if (altKey || ctrlKey || metaKey) return;
    const { x, y } = pointOf(plane, handle.spot);
    const step = shiftKey ? STEP.large : STEP.small;
    if (key === 'ArrowLeft' || key === 'ArrowRight')
      apply(moved(plane, handle, { x: key === 'ArrowLeft' ? x - step : x + step, y }), handle.end);
    else if (key === 'ArrowUp' || key === 'ArrowDown')
      apply(movedToLane(plane, handle, key === 'ArrowUp' ? -1 : 1), handle.end);
    else if (key === '+') apply(withNextReceiver(plane, handle), 'to');
    else if (isDeleteKey(key)) {
      diagram.laneArea.current?.focus();
      const erased = (handle.end === 'from' ? handle.fellows : [handle.stroke]).map(({ fault }) => fault);
      apply({ erased }, handle.end);
    } else return;
    event.preventDefault();
  };
  const takeFocus = (element: HTMLElement | null, { spot }: Handle) => {
    if (element === null || nextFocus.current?.process !== spot.process || nextFocus.current.at !== spot.at) return;
    nextFocus.current = undefined;
    element.focus();
  };
  const crowded = handles.filter(({ isCrowded }) => isCrowded).sort((a, b) => a.y - b.y || a.x - b.x);
  return handles.map((handle) => {
    const { x, y, width, height, stroke, end } = handle;
    const stamp = clockText((plane.trace.extra(handle.event) as unknown as StampDetail).value); // a `stamp` step
    return (
      <button
        key={`${stroke.fault}/${end}`}
        ref={(element) => takeFocus(element, handle)}
        type="button"
        className={styles.handle}
        style={{ left: diagram.labels + x - width / 2, top: y - height / 2, width, height }}
        aria-label={nameOf(diagram, handle, stamp)}
        aria-description={strings.keysHint}
        data-handle
        data-crowded={handle.isCrowded ? crowded.indexOf(handle) % 2 : undefined}
        onKeyDown={(event) => onKeyDown(event, handle)}
        onClick={() => diagram.selectEvent(handle.event)}
      >
        {handle.isCrowded && diagram.clock !== undefined && <span>{stamp}</span>}
      </button>
    );
  });
}

export function isDeleteKey(key: string): boolean {
  return key === 'Delete' || key === 'Backspace';
}

function nameOf({ names, drawing }: Diagram, { stroke, fellows, end }: Handle, stamp: string): string {
  const named = (process: string) => names[drawing.plane.trace.lanes.indexOf(process)] ?? process;
  const sender = named(stroke.from.process);
  if (stroke.to === undefined) return clocks.countsLocal(sender, stamp);
  if (end === 'to') return clocks.countsReceive(named(stroke.to.process), stamp, sender);
  return clocks.countsSend(sender, stamp, list(fellows.flatMap(({ to }) => (to ? named(to.process) : []))));
}
