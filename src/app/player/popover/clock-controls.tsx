/** The controls of a process's clock. They reach only as far as the timing model allows. */

import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import { lengthText, timeText } from '../../../core/base/words.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { boundedFrom, MAX_DRIFT_PPM } from '../../../core/scenario/validate/check-model.ts';
import { isUnresolved } from '../../../core/sim/staging/written.ts';
import styles from '../../../views/ui/controls.module.css';
import { currentEditTime } from '../../document/session/edit-at.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useMayLookAhead } from '../background/use-sees-ahead.ts';
import { jumpOffers } from '../offers/clock-offers.ts';
import { add } from '../offers/fault-actions.ts';
import { ClockAmount } from './clock-amount.tsx';
import { ClockHint } from './clock-hint.tsx';
import { DriftRow, SkewRow } from './clock-rows.tsx';
import { Offers, useOffers } from './offer-buttons.tsx';

interface ClockControlsProps {
  readonly process: ProcessId;
  /** How far its clock is ahead of true time, µs. */
  readonly offset: number;
  readonly drift: number;
}

/** Until the user changes a value it follows the run, which may not be computed up to the playhead yet. */
export function ClockControls({ process, offset, drift }: ClockControlsProps) {
  const jump = useSession(({ simulation: { scenario } }) =>
    currentEditTime() >= boundedFrom(scenario.model) ? scenario.network.delay[1] : undefined,
  );
  const jumps = useOffers((point) => jumpOffers(point, process));
  const [index] = useState(() => latestSkewOf(process));
  const skew = useSession(({ simulation }) => simulation.scenario.faults[index]);
  const mayLookAhead = useMayLookAhead();
  return (
    <>
      {mayLookAhead && <ClockHint process={process} />}
      <Offers offers={jumps} />
      {skew?.kind === 'skew' && mayLookAhead ? (
        <>
          <ClockAmount index={index} fault={skew} />
          <p className={styles.hint}>{strings.changesTheJumpAt(timeText(skew.at))}</p>
        </>
      ) : (
        <Skew process={process} offset={offset} maxJumpMs={jump === undefined ? undefined : jump / 1000} />
      )}
      <Drift process={process} drift={drift} isBounded={jump !== undefined} />
      {jump !== undefined && <p className={styles.hint}>{strings.clockBounds(lengthText(jump), MAX_DRIFT_PPM)}</p>}
    </>
  );
}

/** The index of the skew that the slider changes; -1: it adds one. */
function latestSkewOf(process: ProcessId): number {
  const { faults } = session.getState().simulation.scenario;
  return faults.findLastIndex(
    (one) => one.kind === 'skew' && one.process === process && !isUnresolved(one) && one.at <= currentEditTime(),
  );
}

/** Changing the skew makes the clock jump at the playhead. The run updates during a drag, which is one undo step. */
function Skew({
  process,
  offset,
  maxJumpMs,
}: Omit<ClockControlsProps, 'drift'> & { readonly maxJumpMs: number | undefined }) {
  const [dragged, setDragged] = useState<number>();
  const [editedSkew, setEditedSkew] = useState<number>();
  const settledSkew = editedSkew ?? Math.round(offset) / 1000;
  const skew = dragged ?? settledSkew;
  const bounds = maxJumpMs === undefined ? undefined : { min: settledSkew - maxJumpMs, max: settledSkew + maxJumpMs };
  const skewBy = (ms: number, settled: boolean) => {
    setDragged(settled ? undefined : ms);
    setEditedSkew(settled ? ms : settledSkew);
    const by = Math.round((ms - settledSkew) * 1000);
    add({ kind: 'skew', process, by, at: currentEditTime() }, { settled, deselects: 'process' });
  };
  return <SkewRow {...{ process, skew, settledSkew, bounds }} onChange={skewBy} />;
}

function Drift({ process, drift, isBounded }: Omit<ClockControlsProps, 'offset'> & { readonly isBounded: boolean }) {
  const [editedDrift, setEditedDrift] = useState<number>();
  const ppm = editedDrift ?? drift;
  const driftAt = (value: number, settled: boolean) => {
    setEditedDrift(value);
    add({ kind: 'drift', process, ppm: value, at: currentEditTime() }, { settled, deselects: 'process' });
  };
  return <DriftRow {...{ process, ppm, isBounded }} onChange={driftAt} />;
}
