/** The dropdown that selects the logical clock shown at events. */
import * as strings from '#strings/timeline-marks.ts';
import type { ClockKind } from '../../core/sim/trace/logical-clock.ts';
import styles from './clock-choice.module.css';

interface ClockChoiceProps {
  /** The protocol's own logical clock. If set, it is the only one offered. */
  readonly own: ClockKind | undefined;
  readonly shown: ClockKind | undefined;
  readonly width: number;
  readonly onChoose: (clock: ClockKind | 'none') => void;
}

const TITLES = { lamport: strings.lamport, vector: strings.vectors } as const;

export function ClockChoice({ own, shown, width, onChoose }: ClockChoiceProps) {
  const kinds: readonly ClockKind[] = own === undefined ? ['lamport', 'vector'] : [own];
  return (
    <select
      className={styles.choice}
      style={{ width: width - 44 }}
      aria-label={strings.logicalClocks}
      title={strings.logicalClocks}
      value={shown ?? 'none'}
      onChange={({ target }) => onChoose(kinds.find((kind) => kind === target.value) ?? 'none')}
    >
      <option value="none">{strings.clocks}</option>
      {kinds.map((kind) => (
        <option key={kind} value={kind}>
          {TITLES[kind]}
        </option>
      ))}
    </select>
  );
}
