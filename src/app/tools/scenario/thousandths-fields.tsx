/** Fields for a value that a scenario holds in thousandths of the shown unit, such as a time in µs. */

import * as strings from '#strings/scenario.ts';
import controls from '../../../views/ui/controls.module.css';
import { NumberField } from '../../base/controls/number-field.tsx';

interface FieldProps<Value> {
  readonly label: string;
  readonly value: Value;
  readonly min?: number;
  /** Default: a minute. */
  readonly max?: number;
  /** Default: ms. */
  readonly unit?: string;
  readonly width?: number;
  readonly onSettle: (value: Value) => void;
}

export function ThousandthsField({ value, min = 0, max = 60_000_000, onSettle, ...field }: FieldProps<number>) {
  return (
    <NumberField
      unit="ms"
      width={64}
      {...field}
      value={value / 1000}
      min={min / 1000}
      max={max / 1000}
      onSettle={(shown) => onSettle(shown * 1000)}
    />
  );
}

/** Moving one end of the range past the other moves both. */
export function RangeField({ value: [low, high], onSettle, ...field }: FieldProps<readonly [number, number]>) {
  return (
    <span className={controls.row}>
      <ThousandthsField {...field} unit="" value={low} onSettle={(to) => onSettle([to, Math.max(high, to)])} />
      <ThousandthsField
        {...field}
        label={strings.to}
        value={high}
        onSettle={(to) => onSettle([Math.min(low, to), to])}
      />
    </span>
  );
}
