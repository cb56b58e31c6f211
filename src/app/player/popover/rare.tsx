/** A collapsed section of a panel, for rarely used actions and details. */
import type { ReactNode } from 'react';
import { rareActions } from '#strings/popover.ts';
import styles from './target-popover.module.css';

export function CollapsedSection({
  title = rareActions,
  children,
}: {
  readonly title?: string;
  readonly children: ReactNode;
}) {
  return (
    <details className={styles.rare}>
      <summary>{title}</summary>
      <div>{children}</div>
    </details>
  );
}
