/** After a press on the player's map, the new run is watched for as long as it has that fault. */
import { create } from 'zustand';
import { useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';

interface Watched {
  readonly pressed?: { readonly opening: number; readonly index: number } | undefined;
  /** There is no room for the map below the run. */
  readonly hidesMap?: boolean;
}

export const useWatched = create<Watched>(() => ({}));

export function useIsWatching(): boolean {
  const pressed = useWatched((state) => state.pressed);
  return useSession(
    ({ opening, simulation }) => opening === pressed?.opening && pressed.index < simulation.scenario.faults.length,
  );
}

export function stopWatching(): void {
  useWatched.setState({}, true);
}

/** The chosen figure, unless it is a map that a watched run hides. */
export function useShownFigure(): string | undefined {
  const figure = useUi((state) => state.figure);
  return useWatched((state) => state.hidesMap) ? undefined : figure;
}
