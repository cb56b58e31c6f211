/** The line under the lanes: the choice of clocks, true time, the way out of a zoom, and what the picture leaves out. */

import { Portal } from 'radix-ui';
import { useContext, useMemo } from 'react';
import * as strings from '#strings/timeline-labels.ts';
import type { ClockKind } from '../../core/model/trace/logical-clock.ts';
import { extentOf } from '../../draw/timeline/axes/plane.ts';
import { isToScale } from '../../draw/timeline/axes/scale.ts';
import { foldWords, MIN_FOLD_WIDTH, scaleNote } from '../../draw/timeline/outline/folds.ts';
import type { TimelineProps } from './timeline-props.ts';
import styles from './tools.module.css';
import { ToolsPlace } from './tools-place.ts';
import type { Diagram } from './use-diagram.ts';

const TITLES = { lamport: strings.lamport, vector: strings.vectors } as const;

export function Tools(props: TimelineProps & { readonly diagram: Diagram }) {
  const { diagram, trace, protocol, window, veiled, reached, onClocks, onTrueTime } = props;
  const { axis, outline, clock, intents } = diagram;
  const kinds: readonly ClockKind[] = protocol.logicalClock ? [protocol.logicalClock] : ['lamport', 'vector'];
  // A drag leaves the end of the run out, so the number of its messages is not known.
  const counted = veiled || (outline !== axis && reached < (axis?.span.to ?? 0)) ? undefined : outline;
  const note = useMemo(() => scaleNote(trace, counted), [trace, counted]);
  const isZoomed = axis && window;
  const place = useContext(ToolsPlace);
  const line = (
    <div className={styles.tools} style={{ height: place ? undefined : diagram.tools }} data-grip>
      {onClocks && (
        <select
          aria-label={strings.logicalClocks}
          title={strings.logicalClocks}
          value={clock ?? 'none'}
          onChange={({ target }) => onClocks(kinds.find((kind) => kind === target.value) ?? 'none')}
        >
          <option value="none">{strings.clocks}</option>
          {kinds.map((kind) => (
            <option key={kind} value={kind}>
              {TITLES[kind]}
            </option>
          ))}
        </select>
      )}
      {onTrueTime && (
        <button
          type="button"
          aria-pressed={!axis}
          title={axis ? strings.foldedHint : strings.trueTimeHint}
          onClick={() => onTrueTime(Boolean(axis))}
        >
          {strings.trueTime}
        </button>
      )}
      {isZoomed && (
        <button
          type="button"
          className={styles.out}
          onClick={() => {
            intents.onWindow(axis.span);
            diagram.laneArea.current?.focus();
          }}
        >
          {strings.resetZoom}
        </button>
      )}
      {!isToScale(diagram.scale) && <p title={note}>{diagram.narrow ? strings.notToScale : note}</p>}
    </div>
  );
  return place === undefined
    ? line
    : place && (
        <Portal.Root container={place} asChild>
          {line}
        </Portal.Root>
      );
}

/** The words under each fold open it, also by keyboard. */
export function FoldButtons({
  diagram,
  trace,
  reached,
}: Pick<TimelineProps, 'trace' | 'reached'> & { readonly diagram: Diagram }) {
  const { rows, scale, labels, folds, intents, laneArea } = diagram;
  const names = useMemo(() => folds.map((fold) => strings.openFold(foldWords(trace, fold).join(', '))), [trace, folds]);
  return folds.map((fold, index) => {
    const { x, width } = extentOf({ trace, rows, scale, reached }, fold);
    if (width < MIN_FOLD_WIDTH || fold.to > reached) return null;
    const name = names[index];
    const height = Math.max(rows.foot, MIN_FOLD_WIDTH);
    const open = () => {
      intents.onWindow(fold);
      laneArea.current?.focus();
    };
    return (
      <button
        key={fold.from}
        type="button"
        className={styles.fold}
        style={{ left: labels + x, top: rows.height - height, width, height }}
        aria-label={name}
        title={name}
        onClick={open}
      />
    );
  });
}
