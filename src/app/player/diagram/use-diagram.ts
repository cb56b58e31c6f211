/** The session's plain diagram, which its view and its menus share. */

import { useRef } from 'react';
import { memoize } from '../../../core/base/memoize.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { strokesOf } from '../../../core/sim/strokes/strokes.ts';
import { withFirstPart } from '../../../draw/diagram/space-time/first-part.ts';
import { type RunDiagram, runDiagram } from '../../../draw/diagram/space-time/run-diagram.ts';
import { isStopped } from '../../../store/session/state.ts';
import type { Sheet } from '../../../views/diagram/sheet-edits.ts';
import { useSession, useSimulation, useWithPlayhead } from '../../document/session/session.ts';

export interface ShownDiagram extends RunDiagram {
  readonly run: Simulation;
  /** Set if one can draw on it. */
  readonly sheet: Sheet | undefined;
}

const keptDiagram = memoize(diagramOf);

/** While an edit is computed, the diagram from before it stays. */
export function useDiagram(): ShownDiagram {
  const run = useSimulation();
  const opening = useSession((state) => state.opening);
  const isGrowing = !useWithPlayhead(isStopped) && run.status === 'running';
  const shown = useRef({ run, opening });
  if (!isGrowing || opening !== shown.current.opening || run.reached >= shown.current.run.reached)
    shown.current = { run, opening };
  return keptDiagram(shown.current.run);
}

function diagramOf(computed: Simulation): ShownDiagram {
  const run = withFirstPart(computed);
  const isSheet = run.protocol.logicalClock !== undefined;
  // The first event turns a sheet to scale, which must not move its lanes.
  const isEmpty = isSheet && run.trace.steps('stamp').length === 0;
  const diagram = runDiagram(run, isEmpty ? { isToScale: true } : {}, isSheet);
  const { layout, choices } = diagram;
  return { ...diagram, run, sheet: isSheet && layout ? { layout, choices, strokes: strokesOf(run) } : undefined };
}
