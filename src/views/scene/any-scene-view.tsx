/** A scene of any form. */
import { formOf } from '../../draw/scene/forms.ts';
import { SceneView, type SceneViewProps } from './scene-view.tsx';

export function AnySceneView(props: SceneViewProps) {
  return <SceneView {...props} formOf={formOf} />;
}
