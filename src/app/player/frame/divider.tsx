/** A divider between two parts of its parent. It is dragged, or moved with the arrow keys. */
import { useCallback } from 'react';
import { useDrag } from '../../../views/ui/use-drag.ts';
import styles from './player.module.css';

interface DividerProps {
  readonly name: string;
  readonly vertical?: boolean;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

const SMALLEST = 0.25;
const LARGEST = 0.82;

export function Divider({ name, vertical = false, value, onChange }: DividerProps) {
  const set = useCallback((next: number) => onChange(Math.min(Math.max(next, SMALLEST), LARGEST)), [onChange]);
  const { handlers } = useDrag({
    grab: ({ currentTarget }) => currentTarget.parentElement?.getBoundingClientRect(),
    onMove: (parent, _by, { clientX, clientY }) =>
      set(vertical ? (clientX - parent.left) / parent.width : (clientY - parent.top) / parent.height),
  });
  return (
    // biome-ignore lint/a11y/useSemanticElements: an <hr> cannot be a movable separator
    <div
      className={vertical ? styles.across : styles.down}
      role="separator"
      tabIndex={0}
      aria-label={name}
      aria-orientation={vertical ? 'vertical' : 'horizontal'}
      aria-valuenow={Math.round(value * 100)}
      aria-valuemin={SMALLEST * 100}
      aria-valuemax={LARGEST * 100}
      {...handlers}
      onKeyDown={(event) => {
        const by = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
        if (by === undefined) return;
        event.preventDefault();
        event.stopPropagation();
        set(value + by * 0.02);
      }}
    />
  );
}
