/** Keeps the result of a try or a famous failure behind the veil until it has happened. */
import type { TrueTime } from '../../../core/model/scenario.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session.ts';
import { endOf } from '../../../story/view/first-view.ts';
import { allowsMotion } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';

let stopWatching = () => {};

/**
 * An edit, a comparison or another run lifts the veil too. Going back in time does not bring it back.
 * `decidedAt`: the moment that decides a guess, at which it lifts.
 */
export function hideResult(decidedAt?: TrueTime): void {
  stopWatching();
  useUi.setState({ isResultHidden: true });
  stopWatching = session.subscribe((now, before) => {
    const isSame =
      now.opening === before.opening && isSameScenario(now.simulation.scenario, before.simulation.scenario);
    const isDue =
      now.cursor !== before.cursor && (decidedAt === undefined ? hasHappened(now) : now.cursor >= decidedAt);
    if (!isSame || now.reference !== undefined || isDue) showResult();
  });
}

export function showResult(): void {
  stopWatching();
  useUi.setState({ isResultHidden: false });
}

/** Plays up to the moment that decides a guess, and stops there. */
export function playToDecision(at: TrueTime): void {
  if (allowsMotion() && session.getState().cursor < at) session.play(true, { at });
  else showDecision(at);
}

export function showDecision(at: TrueTime): void {
  session.play(false);
  showResult();
  session.seek(at);
}

/** A broken claim settles the result before the run ends. */
function hasHappened({ simulation, cursor }: Session): boolean {
  const isBroken = simulation.verdicts.some(({ holds, at }) => holds === false && at !== null && at <= cursor);
  return isBroken || cursor >= endOf(simulation);
}
