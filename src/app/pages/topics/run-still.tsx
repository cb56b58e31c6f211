/** One picture of a run, drawn for the room that it has. */
import { useRef } from 'react';
import type { Size } from '../../../core/base/geometry.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import type { Drawing } from '../../../draw/drawing.ts';
import { ideaPicture } from '../../../media/idea-picture.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { toEnd } from '../../../store/advance.ts';
import type { LoadedRun } from '../../../teach/idea/load-run.ts';
import { drawnLayer } from '../../../views/shapes.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import styles from './idea-page.module.css';

export function RunStill({ run }: { readonly run: LoadedRun | undefined }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const drawing = useTask(run && size && size.width > 0 && [run, size], draw).last?.value;
  return (
    <div ref={frame} className={styles.still} aria-busy={drawing === undefined}>
      {drawing && (
        <svg viewBox={`0 0 ${drawing.width} ${drawing.height}`} role="img" aria-label={drawing.words ?? run?.title}>
          {drawing.layers.map(drawnLayer)}
        </svg>
      )}
    </div>
  );
}

function* draw(run: LoadedRun, size: Size): Pieces<Drawing | undefined> {
  return yield* ideaPicture(run, yield* toEnd(begin(run.scenario, run.protocol)), size);
}
