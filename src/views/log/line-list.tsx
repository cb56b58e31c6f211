/** A virtualized list of a log's lines. It is the text alternative to the lanes. */
import { type KeyboardEvent, type ReactNode, useId } from 'react';
import * as strings from '#strings/plain-log.ts';
import { clamp } from '../../core/base/geometry.ts';
import styles from '../inspector/event-list.module.css';
import { listHeight, rowsInView } from '../inspector/list-window.ts';
import { ROW, stepOf, useFollowing } from '../inspector/use-following.ts';
import { classes } from '../ui/classes.ts';
import controls from '../ui/controls.module.css';

interface LineListProps {
  readonly count: number;
  readonly selectedRow: number | undefined;
  readonly onSelect: (row: number) => void;
  readonly children: (row: number) => ReactNode;
}

export function LineList({ count, selectedRow, onSelect, children }: LineListProps) {
  const id = useId();
  const { list, geometry, scroll, onScroll } = useFollowing(count, 0, false, selectedRow, selectedRow);
  const { first, end, top } = rowsInView(geometry, scroll);
  const rows = Array.from({ length: end - first }, (_, offset) => first + offset);
  const onKeyDown = (event: KeyboardEvent) => {
    const step = stepOf(event, Math.max(1, Math.floor(geometry.view / ROW) - 1), count);
    if (step === undefined || count === 0) return;
    event.preventDefault();
    onSelect(clamp((selectedRow ?? -1) + step, 0, count - 1));
  };
  return (
    <>
      <div
        ref={list}
        role="listbox"
        tabIndex={0}
        aria-label={strings.linesOfTheLog}
        aria-activedescendant={rows.includes(selectedRow ?? -1) ? `${id}-${selectedRow}` : undefined}
        className={styles.list}
        onScroll={onScroll}
        onKeyDown={onKeyDown}
      >
        <div role="presentation" className={styles.sheet} style={{ height: listHeight(geometry) }}>
          {rows.map((row) => (
            // biome-ignore lint/a11y/useFocusableInteractive: the list has the focus, aria-activedescendant points here
            // biome-ignore lint/a11y/useKeyWithClickEvents: the list handles keys for all its rows
            <div
              key={row}
              id={`${id}-${row}`}
              role="option"
              aria-selected={row === selectedRow}
              aria-setsize={count}
              aria-posinset={row + 1}
              className={classes(styles.row, row === selectedRow && styles.chosen)}
              style={{ top: top + (row - first) * ROW, height: ROW }}
              onClick={() => onSelect(row)}
            >
              {children(row)}
            </div>
          ))}
        </div>
      </div>
      {count === 0 && <p className={classes(controls.nothing, styles.empty)}>{strings.noLineMatches}</p>}
    </>
  );
}
