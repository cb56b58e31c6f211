/** Takes the playhead to the moment that decides the result. */
import { logFailure, schedule } from '../../../scheduling/scheduler.ts';
import { plannedRun } from '../../../store/live.ts';
import { decidingTime } from '../../../story/answer/deciding-moment.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import { session } from '../../document/session/session.ts';
import { closePath } from '../../document/session/ui.ts';
import { revealPicture } from '../picture/reveal-aside.ts';

export async function showWhy(effect: Effect | undefined): Promise<void> {
  const run = plannedRun(session.getState());
  const at = await schedule(decidingTime(run, effect), { priority: 'high' }).catch(logFailure);
  if (at === undefined || plannedRun(session.getState()) !== run) return;
  closePath();
  session.stop(at);
  revealPicture();
}
