/** The layer of labels, logical clocks, cuts and focus arrows, on top of the lanes and the playhead. */
import { memo, useMemo } from 'react';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import { type AnnotationInput, layOutAnnotations } from '../../../draw/timeline/annotations.ts';
import { drawAnnotations } from '../../../draw/timeline/draw-annotations.ts';
import { lastChange } from '../../../draw/timeline/draw-spotlight.ts';
import type { Spotlight } from '../../../draw/timeline/spotlight.ts';
import { drawn } from '../../shapes.tsx';
import { classes } from '../../ui/classes.ts';
import styles from '../timeline.module.css';

interface AnnotationLayerProps extends AnnotationInput {
  /** Where the plot begins in the diagram, px. */
  readonly left: number;
  readonly cursor: TrueTime;
  readonly spotlight: Spotlight | undefined;
  /** Dims the layer, as when a light cone is shown. */
  readonly dimmed: boolean;
}

export const AnnotationLayer = memo(function AnnotationLayer(props: AnnotationLayerProps) {
  const { trace, protocol, say, spans, rows, tones, scale, reached, clock, until, periods, spotlight } = props;
  const layout = useMemo(
    () => layOutAnnotations({ trace, protocol, say, spans, rows, tones, scale, reached, clock, until, periods }),
    [trace, protocol, say, spans, rows, tones, scale, reached, clock, until, periods],
  );
  const now = lastChange(layout, spotlight, props.cursor);
  const shapes = useMemo(() => {
    const { lines, words, stamps, focus } = drawAnnotations(layout, spotlight, now);
    return (
      <>
        <g strokeLinecap="round">{drawn(lines)}</g>
        <g data-words>{drawn(words)}</g>
        <g data-clocks={layout.clock}>{drawn(stamps)}</g>
        <g data-spotlight>{drawn(focus)}</g>
      </>
    );
  }, [layout, spotlight, now]);
  return (
    <svg
      className={classes(styles.overlay, styles.annotations, props.dimmed && styles.dimmed)}
      style={{ left: props.left }}
      width={scale.width}
      height={rows.height}
      aria-hidden="true"
    >
      {shapes}
    </svg>
  );
});
