/** A scene of any form. A form's code is loaded when a scene first needs it. */
import { type ComponentType, useMemo } from 'react';
import { passingWorld } from '../../core/sim/engine/simulation.ts';
import { contentOf } from '../../draw/scene/content.ts';
import { CROWD } from '../../draw/scene/crowd/crowd.ts';
import { formNameOf } from '../../draw/scene/form-name.ts';
import type { Form } from '../../draw/scene/picture.ts';
import { annotated } from '../../draw/scene/with-marks.ts';
import { lazy } from '../ui/lazy.tsx';
import { SceneView, type SceneViewProps } from './scene-view.tsx';

export const LAZY_VIEWS = {
  cards: lazy(async () => viewOf((await import('../../draw/scene/marks/cards.ts')).CARDS)),
  logs: lazy(async () => viewOf((await import('../../draw/scene/logs/form.ts')).LOGS)),
  phases: lazy(async () => viewOf((await import('../../draw/scene/phases/form.ts')).PHASES)),
  plot: lazy(async () => viewOf((await import('../../draw/scene/plot/form.ts')).PLOT)),
  routing: lazy(async () => viewOf((await import('../../draw/scene/routing/form.ts')).ROUTING)),
  tree: lazy(async () => viewOf((await import('../../draw/scene/tree/form.ts')).TREE)),
};

/** The front page has loaded the crowd already. */
const VIEWS = { ...LAZY_VIEWS, crowd: viewOf(CROWD) };

export function AnySceneView(props: SceneViewProps) {
  const { simulation, figure } = props;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the start stays the same while the run grows
  const View = useMemo(() => {
    const name = formNameOf(contentOf(simulation, passingWorld(simulation, 0), figure).scene);
    // The file then arrives while the rest of the page is rendered.
    if (name !== 'crowd') void LAZY_VIEWS[name].preload();
    return VIEWS[name];
  }, [simulation.scenario, simulation.protocol, figure]);
  return <View {...props} />;
}

function viewOf(plain: Form): ComponentType<SceneViewProps> {
  const form = annotated(plain);
  const formOf = () => form;
  return (props) => <SceneView {...props} formOf={formOf} />;
}
