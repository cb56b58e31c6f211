/** The lanes of a history on the page, where they scroll and zoom. */

import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import * as strings from '#strings/history.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import type { HistoryVerdict } from '../../core/check/verdict.ts';
import { arrangeHistory, drawHistory, historyScale, OPERATION_WIDTH } from '../../draw/history/draw-history.ts';
import type { PartVerdict } from '../../draw/history/history-part.ts';
import type { HistoryLayout } from '../../draw/history/layout.ts';
import { drawn } from '../shapes.tsx';
import controls from '../ui/controls.module.css';
import { useSize } from '../ui/use-size.ts';
import styles from './history-lanes.module.css';

const WIDEST = 2_000_000;

export interface HistoryLanesProps extends PartVerdict {
  readonly operations: readonly HistoryOperation[];
  /** The part of the history that `operations` covers. */
  readonly extent: 'whole' | 'page' | 'excerpt';
  /** Toggles the excerpt that shows the conflict. Undefined if there is no excerpt. */
  readonly onSwitch: (() => void) | undefined;
  /** The playhead's time, if there is a playhead. */
  readonly cursor?: number;
  readonly timeText: (at: number) => string;
  /** A client's display name. Defaults to its id. */
  readonly nameOf?: (client: string) => string;
  readonly onSelect?: (index: number) => void;
}

export function HistoryLanes(props: HistoryLanesProps) {
  const { operations, verdict, places, extent, cursor, timeText, nameOf = String, onSelect, onSwitch } = props;
  const layout = useMemo(
    () => arrangeHistory(operations, { verdict, places }, extent === 'excerpt'),
    [operations, verdict, places, extent],
  );
  const { conflict, height, words } = layout;
  const conflictAt = operations[conflict.at(extent === 'excerpt' ? -1 : 0) ?? -1]?.invoke;
  // Pages follow the playhead.
  const focus = extent === 'page' ? undefined : conflictAt;
  const { scroller, view, isLaidOut, width, x, zoom, setZoom, setLeft, show } = useView(props, layout, focus);
  const showConflict = conflictAt === undefined ? undefined : () => show(conflictAt);
  const picture = drawHistory(layout, { ...view, x, cursor, timeText });
  return (
    <div className={styles.place}>
      <Tools zoom={zoom} onZoom={setZoom} extent={extent} onConflict={onSwitch ?? showConflict} />
      <div className={styles.body} style={{ height }}>
        <Names names={layout.clients.map((client) => nameOf(client))} lines={layout.lines} />
        <section
          ref={scroller}
          className={styles.scroller}
          aria-label={strings.historyScrolls}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
          tabIndex={0}
          onScroll={({ currentTarget }) => setLeft(currentTarget.scrollLeft)}
        >
          <svg width={width} height={height} strokeLinecap="round" role="img" aria-label={labelOf(operations, verdict)}>
            {drawn(picture.ground)}
            {isLaidOut &&
              picture.operations.map(({ index, operation, shapes }) => (
                // biome-ignore lint/a11y/noStaticElementInteractions: the table below gives keyboard access
                <g
                  key={index}
                  data-conflict={conflict.includes(index)}
                  data-operation={index}
                  onClick={() => onSelect?.(index)}
                >
                  <title>{`${operation.client}: ${words(operation)}`}</title>
                  {drawn(shapes)}
                </g>
              ))}
            <g pointerEvents="none">{drawn(picture.pointers)}</g>
          </svg>
        </section>
      </div>
    </div>
  );
}

function Names({ names, lines }: { readonly names: readonly string[]; readonly lines: readonly number[] }) {
  return (
    <div className={styles.names} aria-hidden="true">
      {names.map((name, lane) => (
        <span key={lines[lane]} style={{ top: (lines[lane] ?? 0) - 10 }}>
          {name}
        </span>
      ))}
    </div>
  );
}

interface ToolsProps extends Pick<HistoryLanesProps, 'extent'> {
  readonly zoom: number;
  readonly onZoom: (zoom: number) => void;
  readonly onConflict: (() => void) | undefined;
}

function Tools({ zoom, extent, onZoom, onConflict }: ToolsProps) {
  return (
    <div className={`${controls.row} ${styles.tools}`}>
      <button
        type="button"
        className={controls.button}
        onClick={() => onZoom(Math.max(1, zoom / 1.6))}
        aria-label={strings.zoomOut}
      >
        −
      </button>
      <button type="button" className={controls.button} onClick={() => onZoom(zoom * 1.6)} aria-label={strings.zoomIn}>
        +
      </button>
      <button type="button" className={controls.button} onClick={() => onZoom(1)}>
        {extent === 'whole' ? strings.wholeHistory : strings.fitToWidth}
      </button>
      {onConflict !== undefined && (
        <button type="button" className={controls.button} onClick={onConflict}>
          {extent === 'excerpt' ? strings.showOtherOperations : strings.showTheConflict}
        </button>
      )}
    </div>
  );
}

/** Zoom and scroll state. The view scrolls to the conflict, if any, and then follows the playhead. */
function useView(
  { operations, verdict, cursor }: HistoryLanesProps,
  layout: HistoryLayout,
  conflictAt: number | undefined,
) {
  const scroller = useRef<HTMLElement>(null);
  const size = useSize(scroller);
  const [left, setLeft] = useState(0);
  const view = { left, width: size?.width ?? 800 };
  const fitted = Math.max(view.width, 100);
  const atFirst = Math.max(1, (operations.length * OPERATION_WIDTH) / fitted);
  const [zoom, setZoom] = useState(atFirst);
  const width = Math.min(WIDEST, fitted * zoom);
  const x = historyScale(layout, width);
  const isLaidOut = size !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: reset the zoom only for a new history
  useLayoutEffect(() => setZoom(atFirst), [operations]);
  const show = (at: number | undefined) => {
    if (at !== undefined && isLaidOut) scroller.current?.scrollTo({ left: x(at) - view.width / 3 });
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for a verdict, and again where the scale changes
  useLayoutEffect(() => show(conflictAt ?? cursor), [verdict, width, isLaidOut]);
  const followed = useRef(cursor);
  // Follow the playhead when it leaves the view, but not if it was already outside.
  // biome-ignore lint/correctness/useExhaustiveDependencies: run only when the playhead moves
  useLayoutEffect(() => {
    const isInView = (at: number) => x(at) >= view.left && x(at) <= view.left + view.width;
    const before = followed.current;
    followed.current = cursor;
    if (before !== undefined && cursor !== undefined && isInView(before) && !isInView(cursor)) show(cursor);
  }, [cursor]);
  return { scroller, view, isLaidOut, setLeft, zoom, setZoom, width, x, show };
}

function labelOf(operations: readonly HistoryOperation[], verdict: HistoryVerdict | undefined): string {
  const clients = new Set(operations.map(({ client }) => client)).size;
  const what = strings.operationsOf(operations.length, clients);
  return verdict === undefined ? what : `${what}. ${verdict.message}`;
}
