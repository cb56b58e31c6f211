/** The scene of any run: loads its form, has it measured, and finds the moment at the playhead. */

import { type ComponentType, useMemo } from 'react';
import { atOnce } from '../../../core/base/at-once.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { CROWD } from '../../../draw/scene/crowd/crowd.ts';
import { FORM_FILES } from '../../../draw/scene/form-files.ts';
import { formNameOf } from '../../../draw/scene/form-name.ts';
import { contentOf } from '../../../draw/scene/input/content.ts';
import type { Form, FormOf } from '../../../draw/scene/picture.ts';
import { sceneNamed } from '../../../story/figure-titles.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { isAtEnd, momentShownAt } from '../../../story/moments/shown-moment.ts';
import type { Outcome } from '../../../story/outcome/outcome.ts';
import { SceneView, type SceneViewProps } from '../../../views/scene/scene-view.tsx';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { useMeasuredScene } from './use-measured-scene.ts';

export interface RunSceneProps extends Omit<SceneViewProps, 'formOf' | 'measured' | 'moment'> {
  /** Of this run, if it is known. */
  readonly outcome: Outcome | undefined;
  /** It is drawn instead of the latest. */
  readonly moment?: Moment | undefined;
  /** A fault or a slider is being dragged, so the run changes in every frame. */
  readonly isDragged?: boolean;
}

const withOnly = (load: () => Promise<Form>) =>
  lazy(async () => {
    const form = await load();
    return sceneWith(() => form);
  });

const SCENES = {
  crowd: withOnly(async () => CROWD),
  cards: withOnly(FORM_FILES.cards),
  chart: withOnly(FORM_FILES.chart),
  phases: withOnly(FORM_FILES.phases),
  logs: withOnly(FORM_FILES.logs),
  routing: withOnly(FORM_FILES.routing),
  tree: withOnly(FORM_FILES.tree),
  any: lazy(async () => sceneWith((await import('../../../draw/scene/forms.ts')).formOf)),
};
void SCENES.crowd.preload();

export function RunScene(props: RunSceneProps) {
  const { simulation, figure } = props;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the start stays the same while the run grows
  const Scene = useMemo(() => sceneFor(simulation, figure), [simulation.scenario, simulation.protocol, figure]);
  return <Scene {...props} />;
}

/** Loads the form of the figure that an address means by `view`, if that is a scene. */
export async function preloadScene(run: Simulation, view: string | undefined): Promise<void> {
  const figure = sceneNamed(run.protocol, view);
  if (figure !== undefined) await sceneFor(run, figure).preload();
}

/** A built-in scene keeps its form. One of a scenario's own code may change it at any time. */
function sceneFor(run: Simulation, figure: string | undefined) {
  const name = formNameOf(contentOf(run, passingWorld(run, 0), figure).scene);
  return SCENES[run.scenario.code === undefined || name === 'crowd' ? name : 'any'];
}

function sceneWith(formOf: FormOf): ComponentType<RunSceneProps> {
  return (props) => <ToldScene {...props} formOf={formOf} />;
}

function ToldScene(given: RunSceneProps & { readonly formOf: FormOf }) {
  const measured = useMeasuredScene(given);
  // At the end of a run, the picture before stays until the outcome is told.
  const isAwaited = isAtEnd(given.simulation, given.world.at) && given.outcome === undefined;
  const last = useGrown<{ readonly props: typeof given; readonly measured: typeof measured | undefined }>((before) =>
    isAwaited && before?.measured ? before : { props: given, measured: isAwaited ? undefined : measured },
  );
  const { simulation, world, outcome, moment } = last.props;
  const shown = useMemo(
    () => moment ?? atOnce(momentShownAt(simulation, world.at, outcome)),
    [moment, simulation, world.at, outcome],
  );
  return <SceneView {...last.props} measured={last.measured} moment={shown} />;
}
