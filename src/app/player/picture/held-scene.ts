import { type ComponentType, createContext } from 'react';
import { RunScene, type RunSceneProps } from './run-scene.tsx';

/** Draws the scene of a run that is played by hand. The shell provides one with the moves on it. */
export const HeldScene = createContext<ComponentType<RunSceneProps>>(RunScene);
