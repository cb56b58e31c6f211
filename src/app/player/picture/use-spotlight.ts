/** The focus of the current moment, which the timeline highlights and keeps in view. */

import { useEffect, useMemo } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { spotlightWithFlaw } from '../../../draw/flaw-place-label.ts';
import { type Spotlight, spotlightOf, withoutNotes, withValues } from '../../../draw/timeline/moment/spotlight.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useFlawPlace } from './use-flaw-place.ts';
import { useLiveMoment, useShownMoment } from './use-moment.ts';

/** A dragged fault has the user's eye, and each move changes the moment, so there is no spotlight meanwhile. */
export function useSpotlight(simulation: Simulation, cursor: TrueTime): Spotlight | undefined {
  const isDragged = useSession(({ isDragging, selection }) => isDragging && selection?.kind === 'fault');
  const live = useLiveMoment();
  // Nothing is told before time 0.
  const found = useShownMoment(simulation, isDragged || live?.isStatus ? -1 : (live?.at ?? cursor));
  const told = !isDragged && found.run === simulation ? found.moment : undefined;
  const moment = told && told.at <= cursor ? told : undefined;
  const hidesNotes = useUi((state) => state.hidesNotes);
  const openRule = useUi((state) => state.openRule);
  const place = useFlawPlace();
  // The figure beside it has the state and the deciding comparison.
  const isPaired = useUi((state) => state.shownPane === 'both');
  const spotlight = useMemo(() => {
    const lit = moment && spotlightOf(simulation, moment);
    if (lit === undefined || hidesNotes) return lit && withoutNotes(lit);
    return spotlightWithFlaw(isPaired ? lit : withValues(simulation, lit, openRule), place);
  }, [simulation, moment, hidesNotes, isPaired, openRule, place]);
  // Scroll only when the playhead is exactly on the moment: the axis must not move during a drag.
  const span = moment?.at === cursor || cursor >= simulation.reached ? spotlight?.span : undefined;

  useEffect(() => {
    if (span !== undefined && session.getState().steppedTo === undefined) session.reveal(span);
  }, [span]);
  return spotlight;
}
