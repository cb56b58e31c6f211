/** A read-only figure of a run, for use outside the workbench. */

import type { ComponentType } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { DIAGRAM_FIGURE, figureNamed, figureTitles, isScene } from '../../../story/figure-titles.ts';
import type { Outcome } from '../../../story/outcome/outcome.ts';
import type { FigureProps } from '../../../views/figure.ts';
import { StatechartFigure } from '../../../views/statechart/statechart-figure.tsx';
import { loadFigure } from './load-figure.tsx';
import { RunScene, type RunSceneProps } from './run-scene.tsx';
import { StillTimeline, useFolded } from './still-timeline.tsx';

/** With a `playhead`, messages move. */
export interface RunFigureProps extends FigureProps, Pick<RunSceneProps, 'playhead' | 'upcoming' | 'outcome'> {
  readonly simulation: Simulation;
}

export function figurePropsAt(simulation: Simulation, at: TrueTime, outcome: Outcome | undefined): RunFigureProps {
  const { trace, protocol, scenario } = simulation;
  const intents = { onSelect: ignore, onOpen: ignore, onSeek: ignore };
  return {
    world: worldAt(simulation, at),
    simulation,
    trace,
    protocol,
    scenario,
    outcome,
    selection: undefined,
    ...intents,
  };
}

/** The figure that `view` names; by default the first. */
export async function figureOf(
  protocol: ProtocolDefinition,
  view: string | undefined,
): Promise<ComponentType<RunFigureProps>> {
  const titles = figureTitles(protocol);
  const { id } = figureNamed(titles, view) ?? titles[0] ?? { id: 'scene' };
  if (isScene(protocol, id)) return (props: RunFigureProps) => <Scene {...props} figure={id} />;
  if (id === 'timeline') return Sequence;
  if (id === 'statechart') return StatechartFigure;
  if (id === DIAGRAM_FIGURE) return (await import('../../../views/diagram/still-diagram.tsx')).StillDiagram;
  const Own = await loadFigure(protocol.id, id);
  return (props: RunFigureProps) => <Own {...props} />;
}

function Scene(props: RunFigureProps & { readonly figure: string }) {
  return <RunScene {...props} reducedMotion={props.playhead === undefined} hasKey={false} />;
}

function Sequence({ simulation, world }: RunFigureProps) {
  const folding = useFolded(simulation, 0);
  return <StillTimeline {...{ simulation, folding }} cursor={world.at} onSelect={ignore} onHover={ignore} />;
}

function ignore(): void {}
