/** A number input. It applies a valid number on Enter or blur, and otherwise shows an error message. */
import { useEffect, useId, useState } from 'react';
import * as strings from '#strings/controls.ts';
import { bareNumber, repairValue } from '../../../core/scenario/repair/repair-value.ts';
import styles from '../../../views/ui/controls.module.css';

interface NumberFieldProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly unit?: string;
  /** Decimal places to keep. The default of 3 gives whole µs for a value in ms. */
  readonly decimals?: number;
  readonly width?: number;
  readonly hideLabel?: boolean;
  readonly onSettle: (value: number) => void;
}

export function NumberField({
  label,
  value,
  min,
  max,
  unit = '',
  decimals = 3,
  width = 84,
  hideLabel = false,
  onSettle,
}: NumberFieldProps) {
  const id = useId();
  const [text, setText] = useState(String(value));
  const [error, setError] = useState('');
  // Follow outside changes, such as an undo or a drag.
  useEffect(() => {
    setText(String(value));
    setError('');
  }, [value]);
  const settle = () => {
    const number = Number(
      Number(decimals === 0 ? repairValue('integer', text, unit) : bareNumber(text, unit)).toFixed(decimals),
    );
    if (text.trim() === '' || !(number >= min && number <= max)) {
      setError(strings.numberWanted(label, min, `${max} ${unit}`.trim()));
      return;
    }
    setError('');
    setText(String(number));
    if (number !== value) onSettle(number);
  };
  return (
    <span className={styles.row}>
      {!hideLabel && (
        <label className={styles.label} htmlFor={id}>
          {label}
        </label>
      )}
      <input
        id={id}
        className={styles.field}
        style={{ width }}
        inputMode="decimal"
        aria-label={hideLabel ? label : undefined}
        aria-invalid={error !== ''}
        aria-describedby={error === '' ? undefined : `${id}-error`}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onBlur={settle}
        onKeyDown={(event) => event.key === 'Enter' && settle()}
      />
      {!label.endsWith(`, ${unit}`) && unit !== '' && <span className={styles.label}>{unit}</span>}
      {error !== '' && (
        <span id={`${id}-error`} className={styles.error} role="alert">
          {error}
        </span>
      )}
    </span>
  );
}
