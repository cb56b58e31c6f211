/** The layer of labels, logical clocks, cuts and focus arrows, on top of the lanes and the playhead. */

import { memo, useMemo } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { selectedEvents } from '../../../draw/timeline/draw-overlay.ts';
import type { AnnotationInput } from '../../../draw/timeline/labels/annotation-input.ts';
import { drawAnnotations } from '../../../draw/timeline/labels/annotations.ts';
import { labelledSteps } from '../../../draw/timeline/labels/step-labels.ts';
import { callsOf, type KnownCalls } from '../../../draw/timeline/lanes/operations.ts';
import type { Selection } from '../../../story/view/selection.ts';
import { MarksLayer } from '../../marks-layer.tsx';
import { drawn } from '../../shapes.tsx';
import { classes } from '../../ui/classes.ts';
import { useGrown } from '../../ui/use-grown.ts';
import styles from '../timeline.module.css';

interface AnnotationLayerProps extends Omit<AnnotationInput, 'calls' | 'selected' | 'now'> {
  /** Where the lane area begins in the diagram, px. */
  readonly left: number;
  readonly cursor: TrueTime;
  readonly selection: Selection;
  /** Dims the layer, as when a light cone is shown. */
  readonly dimmed: boolean;
}

export function AnnotationLayer({ cursor, ...props }: AnnotationLayerProps) {
  const { trace, spotlight, clock, protocol, scale } = props;
  // The drawing changes only when the playhead passes a timestamp, a step label, or the end of a lit message.
  const times = useMemo(() => {
    const first = trace.countAt(scale.window.from - 1);
    const steps = ['stamp', ...labelledSteps(protocol)].flatMap((name) =>
      trace.steps(name, first, trace.countAt(scale.window.to)),
    );
    return [...steps, ...(spotlight?.messages ?? []).flatMap(({ end }) => end ?? [])].map((id) => trace.at(id));
  }, [trace, protocol, scale, spotlight]);
  const passed = times.reduce((last, at) => (at <= cursor ? Math.max(last, at) : last), spotlight?.moment.at ?? 0);
  return <Annotated {...props} now={clock && !protocol.logicalClock ? cursor : passed} />;
}

const Annotated = memo(function Annotated(props: Omit<AnnotationLayerProps, 'cursor'> & { readonly now: TrueTime }) {
  const { trace, scale, rows, selection } = props;
  const calls = useGrown((before?: KnownCalls) => callsOf(trace, before));
  const { layers, markable } = drawAnnotations({
    ...props,
    calls,
    selected: selectedEvents(trace, selection),
  });
  const { ground, lines, words, stamps, focus, authored } = layers;
  return (
    <svg
      className={classes(styles.overlay, styles.annotations, props.dimmed && styles.dimmed)}
      style={{ left: props.left }}
      width={scale.width}
      height={rows.height}
      aria-hidden="true"
    >
      <g strokeLinecap="round">{drawn([...ground, ...lines])}</g>
      <g data-words>{drawn(words)}</g>
      <g data-spotlight>{drawn(focus)}</g>
      <g data-clocks={props.clock}>{drawn(stamps)}</g>
      <MarksLayer
        frame={markable.frame}
        marks={authored}
        picture={() => ({ ...markable, shapes: [...authored, ...focus, ...words] })}
      />
    </svg>
  );
});
