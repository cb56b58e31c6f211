/** The line under the lanes: the choice of clocks, true time, and the way to the whole run and back. */

import { Portal } from 'radix-ui';
import { useContext, useMemo } from 'react';
import * as strings from '#strings/timeline-labels.ts';
import type { ShownClock } from '../../core/model/trace/logical-clock.ts';
import { extentOf } from '../../draw/timeline/axes/plane.ts';
import { isToScale } from '../../draw/timeline/axes/scale.ts';
import { foldWords, MIN_FOLD_WIDTH } from '../../draw/timeline/excerpt/folds.ts';
import { Select } from '../ui/select.tsx';
import type { TimelineProps } from './timeline-props.ts';
import styles from './tools.module.css';
import { ToolsPlace } from './tools-place.ts';
import type { Diagram } from './use-diagram.ts';

const TITLES = { lamport: strings.lamport, vector: strings.vectors, both: strings.bothClocks } as const;

export function Tools(props: TimelineProps & { readonly diagram: Diagram }) {
  const { diagram, protocol, window, onClocks, onTrueTime, onResetZoom } = props;
  const { axis, clock, intents, duration, scale } = diagram;
  const kinds: readonly ShownClock[] = protocol.logicalClock
    ? [protocol.logicalClock, 'both']
    : ['lamport', 'vector', 'both'];
  const place = useContext(ToolsPlace);
  const line = (
    <div className={styles.tools} style={{ height: place ? undefined : diagram.tools }} data-grip>
      {onClocks && (
        <Select
          aria-label={strings.logicalClocks}
          title={strings.logicalClocks}
          value={clock ?? 'none'}
          choices={[{ id: 'none', title: strings.clocks }, ...kinds.map((id) => ({ id, title: TITLES[id] }))]}
          onChoose={onClocks}
        />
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
      {axis && (window || scale.window.from > 0 || scale.window.to < duration) && (
        <button
          type="button"
          className={window && styles.out}
          onClick={window ? onResetZoom : () => intents.onWindow({ from: 0, to: duration })}
        >
          {window ? strings.resetZoom : strings.wholeRun}
        </button>
      )}
      {diagram.narrow
        ? !isToScale(scale) && <p>{strings.notToScale}</p>
        : diagram.excerpt?.hidesRoutine && <p>{strings.routineLeftOut}</p>}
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
