/** Keeps the result of a try or a famous failure behind the veil until it has happened. */
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session.ts';
import { endOf } from '../../../story/view/first-view.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';

let stopWatching = () => {};

/** An edit, a comparison or another run lifts the veil too. Going back in time does not bring it back. */
export function hideResult(): void {
  stopWatching();
  useUi.setState({ isResultHidden: true });
  stopWatching = session.subscribe((now, before) => {
    const isSame =
      now.opening === before.opening && isSameScenario(now.simulation.scenario, before.simulation.scenario);
    if (!isSame || now.reference !== undefined || (now.cursor !== before.cursor && hasHappened(now))) showResult();
  });
}

export function showResult(): void {
  stopWatching();
  useUi.setState({ isResultHidden: false });
}

/** A broken claim settles the result before the run ends. */
function hasHappened({ simulation, cursor }: Session): boolean {
  const isBroken = simulation.verdicts.some(({ holds, at }) => holds === false && at !== null && at <= cursor);
  return isBroken || cursor >= endOf(simulation);
}
