/** The layer of labels, logical clocks, cuts and focus arrows, on top of the lanes and the playhead. */

import { memo, useMemo } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Shape } from '../../../draw/shapes.ts';
import { selectedEvents } from '../../../draw/timeline/draw-overlay.ts';
import { gripsOf } from '../../../draw/timeline/faults/fault-grips.ts';
import type { AnnotationInput } from '../../../draw/timeline/labels/annotation-input.ts';
import { type Annotations, drawAnnotations } from '../../../draw/timeline/labels/annotations.ts';
import { labelledSteps } from '../../../draw/timeline/labels/step-labels.ts';
import type { Selection } from '../../../story/view/selection.ts';
import { MarksLayer } from '../../marks-layer.tsx';
import { drawn } from '../../shapes.tsx';
import { classes } from '../../ui/classes.ts';
import { useGrown } from '../../ui/use-grown.ts';
import { LaneFaults } from '../lane-faults.tsx';
import styles from '../timeline.module.css';

interface AnnotationLayerProps extends Omit<AnnotationInput, 'selected' | 'now'> {
  /** Where the lane area begins in the diagram, px. */
  readonly left: number;
  readonly cursor: TrueTime;
  readonly selection: Selection;
  /** Dims the layer, as when a light cone is shown. */
  readonly dimmed: boolean;
}

export function AnnotationLayer({ cursor, ...props }: AnnotationLayerProps) {
  const { trace, spotlight, clock, protocol, scale, rows, spans, faults, selection, excerpt } = props;
  // The drawing changes only when the playhead passes something that it draws.
  const times = useMemo(() => {
    const first = trace.countAt(scale.window.from - 1);
    const steps = ['stamp', ...labelledSteps(protocol)].flatMap((name) =>
      trace.steps(name, first, trace.countAt(scale.window.to)),
    );
    const calls = trace.calls(first, trace.countAt(scale.window.to));
    const ends = [...(spotlight?.messages ?? []), ...(excerpt?.flights ?? [])].flatMap(({ send, end = -1 }) =>
      end < 0 ? send : [send, end],
    );
    const changes = trace.landmarks(first, trace.countAt(scale.window.to));
    return [...steps, ...calls, ...ends, ...changes].map((id) => trace.at(id));
  }, [trace, protocol, scale, spotlight, excerpt]);
  const lastPassedTime = times.reduce(
    (last, at) => (at <= cursor ? Math.max(last, at) : last),
    spotlight?.moment.at ?? 0,
  );
  const now = (clock && !protocol.logicalClock) || cursor >= scale.window.to ? cursor : lastPassedTime;
  const { layers, markable, faults: named, reached } = useAnnotations({ ...props, now });
  const { ground, lines, words, stamps, focus, authored } = layers;
  const grips = useMemo(
    () => gripsOf({ trace, rows, scale, reached, spans, faults }, named, [...words, ...focus]),
    [trace, rows, scale, reached, spans, faults, named, words, focus],
  );
  const frame = { style: { left: props.left }, width: scale.width, height: rows.height, 'data-slides': true };
  const look = classes(styles.overlay, styles.annotations, props.dimmed && styles.dimmed);
  return (
    <>
      <svg className={look} {...frame} aria-hidden="true">
        <g strokeLinecap="round">
          <Shapes shapes={lines} />
        </g>
      </svg>
      <LaneFaults
        {...{ grips, faults, scale }}
        selected={selection?.kind === 'fault' ? selection.fault : undefined}
        left={props.left}
        height={rows.height}
      />
      <svg className={classes(look, styles.words)} {...frame} aria-hidden="true">
        <Shapes shapes={ground} />
        <g data-words strokeLinecap="round">
          <Shapes shapes={words} />
        </g>
        <g data-spotlight strokeLinecap="round">
          <Shapes shapes={focus} />
        </g>
        <g data-clocks={clock}>
          <Shapes shapes={stamps} />
        </g>
        <MarksLayer
          frame={markable.frame}
          marks={authored}
          picture={() => ({ ...markable, shapes: [...authored, ...focus, ...words] })}
        />
      </svg>
    </>
  );
}

const Shapes = memo(function Shapes({ shapes }: { readonly shapes: readonly Shape[] }) {
  return drawn(shapes);
});

type Drawn = Omit<AnnotationLayerProps, 'cursor'> & { readonly now: TrueTime };

/** Placing the labels is slow, so it is done again only when one of its inputs changes. */
function useAnnotations(input: Drawn): Annotations {
  const { trace, selection } = input;
  return useGrown((before?: { readonly input: Drawn; readonly drawing: Annotations }) =>
    before && hasSameValues(before.input, input)
      ? before
      : { input, drawing: drawAnnotations({ ...input, selected: selectedEvents(trace, selection) }) },
  ).drawing;
}

function hasSameValues(a: object, b: object): boolean {
  const values = Object.values(b);
  return Object.values(a).length === values.length && Object.values(a).every((one, index) => one === values[index]);
}
