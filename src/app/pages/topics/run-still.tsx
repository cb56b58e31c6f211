/** One picture of a run, drawn for the room that it has. */
import { useMemo, useRef } from 'react';
import type { Size } from '../../../core/base/geometry.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { checkHistory } from '../../../core/check/check-history.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import type { Drawing } from '../../../draw/drawing.ts';
import { shortHistory } from '../../../draw/history/short-history.ts';
import { figureDrawer } from '../../../media/illustrator.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { toEnd } from '../../../store/advance.ts';
import type { LoadedRun } from '../../../teach/idea/load-run.ts';
import { drawnLayer } from '../../../views/shapes.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import styles from './idea-page.module.css';

export function RunStill({ run }: { readonly run: LoadedRun | undefined }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const input = useMemo(() => ({ run, size }), [run, size]);
  const drawing = useTask(input, draw)?.value;
  return (
    <div ref={frame} className={styles.still}>
      {drawing && (
        <svg viewBox={`0 0 ${drawing.width} ${drawing.height}`} role="img" aria-label={drawing.words ?? run?.title}>
          {drawing.layers.map(drawnLayer)}
        </svg>
      )}
    </div>
  );
}

function* draw({ run, size }: { run: LoadedRun | undefined; size: Size | undefined }): Pieces<Drawing | undefined> {
  if (run === undefined || size === undefined || size.width === 0) return undefined;
  const { scenario, protocol, history, show, at } = run;
  const simulation = yield* toEnd(begin(scenario, protocol));
  if (history === undefined) return (yield* figureDrawer(simulation, 'scene', size, {}))({ at, only: show });
  const operations = yield* simulation.trace.readOperations();
  return shortHistory(run, operations, checkHistory(operations, { model: history }));
}
