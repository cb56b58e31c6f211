/** The diagram's lanes, events and arrows as buttons with one stop for Tab. The arrow keys walk through them, and typing begins a label. */

import { type KeyboardEvent, useState } from 'react';
import { clamp, type Point } from '../../core/base/geometry.ts';
import { pathThrough } from '../../draw/shapes.ts';
import type { Anchor } from '../intents.ts';
import { anchorOf } from '../ui/on-screen.ts';
import { rowKeys } from '../ui/row-keys.ts';
import styles from './diagram.module.css';
import { type DiagramPart, type Handle, REACH } from './parts.ts';

interface HandlesProps {
  readonly handles: readonly Handle[];
  readonly open: DiagramPart | undefined;
  readonly onOpen: (part: DiagramPart, anchor: Anchor) => void;
  /** Gets the key of the part that has the pointer or the focus. */
  readonly onPoint: (key: string | undefined) => void;
  /** An arrow key with Shift. */
  readonly onMove: (handle: Handle, direction: Point) => void;
  /** The Delete key. */
  readonly onErase: (part: DiagramPart) => void;
  /** It takes the focus. */
  readonly drawn: DiagramPart | undefined;
  /** It stays the same when an event passes another, so that the focus does. */
  readonly keyOf: (part: DiagramPart) => string;
}

export function Handles({ handles, open, drawn, onOpen, onPoint, onMove, onErase, keyOf }: HandlesProps) {
  const [current, setCurrent] = useState(0);
  const onKey = (event: KeyboardEvent<SVGElement>, handle: Handle, place: number) => {
    const { currentTarget, shiftKey } = event;
    const step = (x: number, y: number) => {
      const next = currentTarget.parentElement?.children[clamp(place + x + y, 0, handles.length - 1)];
      if (shiftKey) onMove(handle, { x: Math.sign(x), y: Math.sign(y) });
      else if (next instanceof SVGElement) next.focus();
    };
    const press = () => onOpen(handle, anchorOf(currentTarget));
    if (/^\S$/u.test(event.key) && !event.ctrlKey && !event.metaKey) {
      // The menu's field has the focus before the browser inserts the character.
      event.stopPropagation();
      press();
    } else if (event.key === 'Delete' || event.key === 'Backspace') {
      event.stopPropagation();
      // A lane stays, whatever is erased.
      currentTarget.parentElement?.querySelector<SVGElement>('[data-part="lane"]')?.focus({ preventScroll: true });
      onErase(handle);
    } else rowKeys({ press, down: (by) => step(0, by), right: (by) => step(by, 0) })(event);
  };
  return (
    <g>
      {handles.map((handle, place) => (
        // biome-ignore lint/a11y/useSemanticElements: SVG has no button
        <g
          key={keyOf(handle)}
          className={styles.handle}
          ref={handle.of === drawn?.of && handle.index === drawn.index ? takeFocus : undefined}
          role="button"
          aria-label={handle.name}
          aria-expanded={handle.of === open?.of && handle.index === open.index}
          data-part={handle.of}
          tabIndex={place === Math.min(current, handles.length - 1) ? 0 : -1}
          onFocus={() => {
            setCurrent(place);
            onPoint(keyOf(handle));
          }}
          onBlur={() => onPoint(undefined)}
          onPointerEnter={() => onPoint(keyOf(handle))}
          onPointerLeave={() => onPoint(undefined)}
          onKeyDown={(event) => onKey(event, handle, place)}
        >
          <path d={pathThrough(handle.points)} fill="none" strokeWidth={handle.of === 'dot' ? 2 * REACH : REACH} />
          {handle.label && <rect {...handle.label} rx={3} />}
        </g>
      ))}
    </g>
  );
}

function takeFocus(handle: SVGElement | null): void {
  handle?.focus({ preventScroll: true });
}
