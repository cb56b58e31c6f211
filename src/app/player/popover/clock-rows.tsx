/** A slider and a number field, for a skew and for a drift. */

import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { MAX_DRIFT_PPM } from '../../../core/scenario/validate/check-model.ts';
import styles from '../../../views/ui/controls.module.css';
import { NumberField } from '../../base/controls/number-field.tsx';
import { Slider } from '../../base/controls/slider.tsx';

const SLIDER_SKEW_MS = 500;
const SLIDER_DRIFT_PPM = 500_000;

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
