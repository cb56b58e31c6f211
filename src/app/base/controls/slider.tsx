/** A styled native range input. Screen readers announce `valueText`. */
import { useRef } from 'react';
import styles from '../../../views/ui/controls.module.css';

interface SliderProps {
  readonly id?: string;
  readonly name: string;
  readonly disabled?: boolean;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly valueText: string;
  readonly onChange: (value: number) => void;
  /** Called when the pointer or key is released. */
  readonly onSettle?: (value: number) => void;
  /** Called when the pointer or the focus arrives. */
  readonly onTouch?: () => void;
}

export function Slider({ name, valueText, onChange, onSettle, onTouch, ...input }: SliderProps) {
  const pending = useRef<number | undefined>(undefined);
  const settle = () => {
    if (pending.current !== undefined) onSettle?.(pending.current);
    pending.current = undefined;
  };
  return (
    <input
      type="range"
      className={styles.slider}
      aria-label={name}
      aria-valuetext={valueText}
      {...input}
      onChange={({ target }) => {
        pending.current = target.valueAsNumber;
        onChange(target.valueAsNumber);
      }}
      onPointerEnter={onTouch}
      onFocus={onTouch}
      onPointerUp={settle}
      onKeyUp={settle}
      onBlur={settle}
    />
  );
}
