/** Starts a worker on the open run, so that the first map or drag need not wait for one. */
import { session } from '../../document/session/session.ts';
import { ask } from '../background/ask.ts';
import { isShortRun } from '../background/short-run.ts';
// Preloads the map's view.
import './player-map.tsx';

export async function warmUp(signal: AbortSignal): Promise<void> {
  const { simulation } = session.getState();
  if (isShortRun(simulation)) await ask(simulation, 'outcome', simulation.scenario, { signal });
}
