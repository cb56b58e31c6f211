/** What the marks of a drawing mean. */
import type { CSSProperties, ReactNode } from 'react';

import { classes } from './classes.ts';
import controls from './controls.module.css';

export interface LegendEntry {
  readonly sign: ReactNode;
  readonly words: ReactNode;
}

export interface LegendProps {
  /** Those that are `false` do not apply. */
  readonly entries: readonly (LegendEntry | false)[];
  readonly label: string;
  readonly className?: string | undefined;
  readonly style?: CSSProperties;
}

export function Legend({ entries, label, className, style }: LegendProps) {
  return (
    <ul className={classes(controls.legend, className)} aria-label={label} style={style}>
      {entries.map(
        (entry, place) =>
          entry && (
            // biome-ignore lint/suspicious/noArrayIndexKey: an entry is its place
            <li key={place}>
              {entry.sign}
              {entry.words}
            </li>
          ),
      )}
    </ul>
  );
}
