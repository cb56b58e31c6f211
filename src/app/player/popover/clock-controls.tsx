/** The controls of a process's clock. They reach only as far as the timing model allows. */

import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import { lengthText } from '../../../core/base/words.ts';
import { boundedFrom, MAX_DRIFT_PPM } from '../../../core/scenario/check-model.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import styles from '../../../views/ui/controls.module.css';
import { NumberField } from '../../base/controls/number-field.tsx';
import { Slider } from '../../base/controls/slider.tsx';
import { now } from '../../document/session/edit-at.ts';
import { useSession } from '../../document/session/session.ts';
import { useMayLookAhead } from '../background/use-sees-ahead.ts';
import { jumpOffers } from '../offers/clock-offers.ts';
import { add } from '../offers/fault-actions.ts';
import { ClockHint } from './clock-hint.tsx';
import { Offers, useOffers } from './offer-buttons.tsx';

const SLIDER_SKEW_MS = 500;
const SLIDER_DRIFT_PPM = 500_000;

interface ClockControlsProps {
  readonly process: ProcessId;
  /** How far its clock is ahead of true time, µs. */
  readonly offset: number;
  readonly drift: number;
}

/** Until the user changes a value it follows the run, which may not be computed up to the playhead yet. */
export function ClockControls({ process, offset, drift }: ClockControlsProps) {
  const jump = useSession(({ simulation: { scenario } }) =>
    now() >= boundedFrom(scenario.model) ? scenario.network.delay[1] : undefined,
  );
  const jumps = useOffers((point) => jumpOffers(point, process));
  const mayLookAhead = useMayLookAhead();
  return (
    <>
      {mayLookAhead && <ClockHint process={process} />}
      <Offers offers={jumps} />
      <Skew process={process} offset={offset} maxJumpMs={jump === undefined ? undefined : jump / 1000} />
      <Drift process={process} drift={drift} isBounded={jump !== undefined} />
      {jump !== undefined && <p className={styles.hint}>{strings.clockBounds(lengthText(jump), MAX_DRIFT_PPM)}</p>}
    </>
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
    add({ kind: 'skew', process, by, at: now() }, settled);
  };
  return <SkewRow {...{ process, skew, settledSkew, bounds }} onChange={skewBy} />;
}

interface SkewRowProps {
  readonly process: ProcessId;
  /** During a drag, and before it, ms. */
  readonly skew: number;
  readonly settledSkew: number;
  readonly bounds?: { readonly min: number; readonly max: number } | undefined;
  readonly onChange: (ms: number, settled: boolean) => void;
}

export function SkewRow({ process, skew, settledSkew, bounds, onChange }: SkewRowProps) {
  return (
    <div className={styles.row}>
      <span className={styles.label}>{strings.clockSkew}</span>
      <Slider
        name={strings.clockSkewOf(process)}
        value={skew}
        min={bounds?.min ?? Math.min(-SLIDER_SKEW_MS, settledSkew)}
        max={bounds?.max ?? Math.max(SLIDER_SKEW_MS, settledSkew)}
        step={bounds ? 1 : 10}
        valueText={`${skew} ms`}
        onChange={(ms) => onChange(ms, false)}
        onSettle={(ms) => onChange(ms, true)}
      />
      <NumberField
        label={strings.skewOfInMs(process)}
        hideLabel
        value={skew}
        min={bounds?.min ?? -86_400_000}
        max={bounds?.max ?? 86_400_000}
        unit="ms"
        width={76}
        onSettle={(ms) => onChange(ms, true)}
      />
    </div>
  );
}

function Drift({ process, drift, isBounded }: Omit<ClockControlsProps, 'offset'> & { readonly isBounded: boolean }) {
  const [editedDrift, setEditedDrift] = useState<number>();
  const ppm = editedDrift ?? drift;
  const driftAt = (value: number, settled: boolean) => {
    setEditedDrift(value);
    add({ kind: 'drift', process, ppm: value, at: now() }, settled);
  };
  return <DriftRow {...{ process, ppm, isBounded }} onChange={driftAt} />;
}

interface DriftRowProps {
  readonly process: ProcessId;
  readonly ppm: number;
  readonly isBounded: boolean;
  readonly onChange: (ppm: number, settled: boolean) => void;
}

export function DriftRow({ process, ppm, isBounded, onChange }: DriftRowProps) {
  return (
    <div className={styles.row}>
      <span className={styles.label}>{strings.drift}</span>
      <Slider
        name={strings.driftOf(process)}
        value={ppm}
        min={isBounded ? -MAX_DRIFT_PPM : -SLIDER_DRIFT_PPM}
        max={isBounded ? MAX_DRIFT_PPM : SLIDER_DRIFT_PPM}
        step={isBounded ? 10 : 10_000}
        valueText={`${ppm} ppm`}
        onChange={(value) => onChange(value, false)}
        onSettle={(value) => onChange(value, true)}
      />
      <NumberField
        label={strings.driftOfInPpm(process)}
        hideLabel
        value={ppm}
        min={isBounded ? -MAX_DRIFT_PPM : -900_000}
        max={isBounded ? MAX_DRIFT_PPM : 9_000_000}
        unit="ppm"
        decimals={0}
        width={76}
        onSettle={(value) => onChange(value, true)}
      />
    </div>
  );
}
