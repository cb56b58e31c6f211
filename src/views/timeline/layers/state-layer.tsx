/** The column beside the lanes, with the state at the playhead. */

import { useMemo } from 'react';
import type { Spotlight } from '../../../draw/timeline/moment/spotlight.ts';
import { drawState, type StateInput } from '../../../draw/timeline/moment/state-column.ts';
import { drawn } from '../../shapes.tsx';
import styles from '../timeline.module.css';
import type { TimelineProps } from '../timeline-props.ts';

interface StateLayerProps extends StateInput, Pick<TimelineProps, 'stateAt'> {
  readonly width: number;
  readonly spotlight: Spotlight | undefined;
}

export function StateLayer({
  width,
  spotlight,
  stateAt,
  trace,
  rows,
  spans,
  tones,
  calls,
  named,
  now,
}: StateLayerProps) {
  const shapes = useMemo(() => {
    const values = spotlight?.moment.at === now ? spotlight.values : (stateAt?.(now) ?? []);
    return drawn(drawState({ trace, rows, spans, tones, calls, named, now }, width, values));
  }, [width, spotlight, stateAt, trace, rows, spans, tones, calls, named, now]);
  return (
    <svg className={styles.state} width={width} height={rows.height} aria-hidden="true" data-state-column>
      {shapes}
    </svg>
  );
}
