/** A scene of any form. The front page needs only the crowd, so the other forms are a file of their own. */
import { type ComponentType, useMemo } from 'react';
import { passingWorld } from '../../core/sim/engine/simulation.ts';
import { CROWD } from '../../draw/scene/crowd/crowd.ts';
import { formNameOf } from '../../draw/scene/form-name.ts';
import { contentOf } from '../../draw/scene/input/content.ts';
import type { FormOf } from '../../draw/scene/picture.ts';
import { lazy } from '../ui/lazy.tsx';
import { SceneView, type SceneViewProps } from './scene-view.tsx';

export const EveryFormView = lazy(async () => viewOf((await import('../../draw/scene/forms.ts')).formOf));
const CrowdView = viewOf(() => CROWD);

export function AnySceneView(props: SceneViewProps) {
  const { simulation, figure } = props;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the start stays the same while the run grows
  const name = useMemo(
    () => formNameOf(contentOf(simulation, passingWorld(simulation, 0), figure).scene),
    [simulation.scenario, simulation.protocol, figure],
  );
  return name === 'crowd' ? <CrowdView {...props} /> : <EveryFormView key={name} {...props} />;
}

function viewOf(formOf: FormOf): ComponentType<SceneViewProps> {
  return (props) => <SceneView {...props} formOf={formOf} />;
}
