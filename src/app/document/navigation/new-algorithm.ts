import { whenLoaded } from '../session/when-loaded.ts';
export function newAlgorithm(): void {
  whenLoaded(import('./open-text.ts'), ({ openBuiltIn }) => openBuiltIn());
}
