/** One of the protocol's figures at the playhead. */

import type { ComponentType } from 'react';
import * as strings from '#strings/workbench.ts';
import { keptIn } from '../../../core/base/memoize.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { drawingIdOf, type FigureTitle, isScene } from '../../../story/figure-titles.ts';
import type { FigureProps } from '../../../views/figure.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { session, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { openPopover } from '../../document/session/ui.ts';
import { useShownTrace } from '../../document/session/veil.ts';
import styles from './drawing.module.css';
import { SceneCard, StatechartCard } from './stage-card.tsx';

interface DrawingProps {
  readonly protocol: string;
  readonly figure: FigureTitle;
}

export function Drawing({ protocol, figure }: DrawingProps) {
  const id = drawingIdOf(figure);
  const hasScene = useSession(({ simulation }) => isScene(simulation.protocol, id));
  if (hasScene) return <SceneCard figure={id} />;
  if (id === 'statechart') return <StatechartCard />;
  return <OwnFigure protocol={protocol} id={id} />;
}

/** A cache: a new component on each render would remount the figure. */
const components = new Map<string, ComponentType<FigureProps>>();

function componentOf(protocol: string, id: string): ComponentType<FigureProps> {
  const load = () => import('./load-figure.tsx').then(({ loadFigure }) => loadFigure(protocol, id));
  return keptIn(components, `${protocol}/${id}`, () => lazy(load, Waiting));
}

function OwnFigure({ protocol, id }: { readonly protocol: string; readonly id: string }) {
  const simulation = useSimulation();
  const selection = useSession((state) => state.selection);
  const cursor = useCursor();
  const Figure = componentOf(protocol, id);
  const world = worldAt(simulation, cursor);
  const trace = useShownTrace();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <div className={`${controls.column} ${styles.own}`} tabIndex={0}>
      <Figure
        world={world}
        trace={trace}
        protocol={simulation.protocol}
        scenario={simulation.scenario}
        selection={selection}
        onSelect={session.select}
        onOpen={openPopover}
        onSeek={session.seek}
      />
    </div>
  );
}

function Waiting() {
  return (
    <p className={controls.nothing} aria-busy>
      {strings.loading}
    </p>
  );
}
