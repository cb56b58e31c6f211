/** Names the rules that the run changes or leaves out, and finds where that first matters. */

import { Fragment } from 'react';
import * as strings from '#strings/claims.ts';
import { isUnchanged } from '../../../core/sim/changes/rule-changes.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { derived, type Job, useDerived } from '../../../scheduling/derived.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import type { Session } from '../../../store/session.ts';
import { groupedDepartures } from '../../../story/departures.ts';
import { type FlawPlace, findFlawPlace, tellFlawPlace } from '../../../story/flaw-place.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';
import styles from './flaw-band.module.css';

const flawPlaceOf = derived((job: Job<FlawPlace | undefined>, run: Simulation) => schedule(findFlawPlace(run), job));

export function FlawBand() {
  const scenario = useScenario();
  const protocol = useSession(({ simulation }) => simulation.protocol);
  // The rule could be the answer to a question.
  const isAsked = useUi(({ hidesNotes }) => hidesNotes);
  const place = useFlawPlace();
  const rules = groupedDepartures({ protocol, scenario });
  if (rules.length === 0 || isAsked) return null;
  const show = () => {
    if (place === undefined) return;
    session.play(false);
    session.seek(place.at);
  };
  return (
    <div className={styles.band} data-testid="flaw">
      <span className={styles.sign} aria-hidden="true" />
      <p title={rules.map(({ text }) => text).join(' ')}>
        {rules.map(({ label, text }) => (
          <Fragment key={label}>
            <strong>{label}</strong> <span lang={langOf(`protocol:${protocol.id}`)}>{text}</span>{' '}
          </Fragment>
        ))}
      </p>
      <button
        type="button"
        disabled={!place}
        title={place && tellFlawPlace({ protocol, scenario }, place)}
        onClick={show}
      >
        {strings.showWhere}
      </button>
    </div>
  );
}

/** A presentation has it once the playhead gets there. */
export function useFlawPlace(): FlawPlace | undefined {
  const veil = useVeil();
  const run = useSession((state) =>
    forbidsLookingAhead(veil) || state.recording || !isDue(state) ? undefined : state.simulation,
  );
  const place = useDerived(run && flawPlaceOf(run));
  return useSession(({ cursor }) => (veil && place && place.at > cursor ? undefined : place));
}

/** The search computes a second run, so it waits for the moments, which the player needs first. */
function isDue({ simulation: { status, scenario }, dragBase, chapter }: Session): boolean {
  return !isUnchanged(scenario) && status !== 'running' && !dragBase && isSameScenario(chapter?.scenario, scenario);
}
