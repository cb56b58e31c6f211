import type { TrueTime } from '../../../core/model/scenario.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { openRun } from '../../document/navigation/open-run.ts';
import { session } from '../../document/session/session.ts';
import { revealPicture } from '../../player/picture/reveal-aside.ts';
import { useQuestions } from './question.ts';

/** Opens a run of the answer as a new run, so that the user's own stays saved. The question and its answer stay. */
export function openFound(run: Simulation, at: TrueTime): void {
  revealPicture();
  session.stop();
  if (isWrittenAlike(session.getState().simulation.scenario, run.scenario)) session.seek(at);
  else {
    useQuestions.setState(({ runs }) => ({ runs: [...runs, run.scenario] }));
    openRun(run, at);
  }
}
