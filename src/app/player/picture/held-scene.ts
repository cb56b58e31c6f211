import { type ComponentType, createContext } from 'react';
import { AnySceneView } from '../../../views/scene/any-scene-view.tsx';
import type { SceneViewProps } from '../../../views/scene/scene-view.tsx';

/** Draws the scene of a run that is played by hand. The shell provides one with the moves on it. */
export const HeldScene = createContext<ComponentType<SceneViewProps>>(AnySceneView);
