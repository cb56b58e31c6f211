/** Names the rules that the run changes or leaves out, and finds where that first matters. */

import { Fragment } from 'react';
import { create } from 'zustand';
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

/** The place that the user has asked for. An edited run has another, which is not shown. */
const useShown = create<{ readonly place: FlawPlace | undefined }>(() => ({ place: undefined }));

export function FlawBand() {
  const scenario = useScenario();
  const protocol = useSession(({ simulation }) => simulation.protocol);
  // The rule could be the answer to a question.
  const isAsked = useUi(({ hidesNotes }) => hidesNotes);
  const place = useFoundPlace();
  const isShown = useFlawPlace() !== undefined;
  const rules = groupedDepartures({ protocol, scenario });
  if (rules.length === 0 || isAsked) return null;
  const show = () => {
    if (place === undefined) return;
    useShown.setState({ place });
    session.play(false);
    session.seek(place.at);
  };
  return (
    <div className={styles.band} data-testid="flaw">
      <p title={rules.map(({ text }) => text).join(' ')}>
        {rules.map(({ label, text }) => (
          <Fragment key={label}>
            <strong>{label}</strong> <span lang={langOf(`protocol:${protocol.id}`)}>{text}</span>{' '}
          </Fragment>
        ))}
      </p>
      <span className={styles.sign} data-shown={isShown} aria-hidden="true" />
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

/** The first difference is often at a healthy process, and its sign would be read as blame. So it waits for Show where. */
export function useFlawPlace(): FlawPlace | undefined {
  const found = useFoundPlace();
  return useShown(({ place }) => (place === found ? found : undefined));
}

/** A presentation has it once the playhead gets there. */
function useFoundPlace(): FlawPlace | undefined {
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
