/** The input for a search's time limit. */
import * as strings from '#strings/explore.ts';
import { NumberField } from '../controls/number-field.tsx';

interface SecondsFieldProps {
  readonly value: number;
  readonly onSettle: (value: number) => void;
}

export function SecondsField({ value, onSettle }: SecondsFieldProps) {
  return (
    <NumberField label={strings.forLabel} value={value} min={1} max={3600} unit="s" width={56} onSettle={onSettle} />
  );
}
