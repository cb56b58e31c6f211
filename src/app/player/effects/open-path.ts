/** Computes an effect's path, and shows it in place of the picture. */
import { noPath } from '#strings/effect-labels.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { logFailure, schedule } from '../../../scheduling/scheduler.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import { withPath } from '../../../story/answer/effect-path.ts';
import { session } from '../../document/session/session.ts';
import { closePath, useUi } from '../../document/session/ui.ts';

/** Its events belong to this run, so any other run closes it, as does playing. */
export async function openPath(run: Simulation, effect: Effect): Promise<void> {
  const path = await schedule(withPath(run, effect), { priority: 'high' }).catch(logFailure);
  if (path === undefined || session.getState().simulation !== run || session.getState().playing) return;
  if (path.path.length === 0 || path.steps.length === 0) return session.tell(noPath);
  session.select(undefined);
  session.tell(undefined);
  useUi.setState({ path, popover: undefined });
  const stop = session.subscribe(({ simulation, playing }) => {
    if (simulation === run && !playing) return;
    stop();
    closePath();
  });
}
