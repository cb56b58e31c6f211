/** The second level of a menu. It is rendered only while open, because many offers are costly to make. */
import { type ReactNode, useState } from 'react';
import * as strings from '#strings/popover.ts';
import styles from './target-popover.module.css';

export function More({ children }: { readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={styles.more} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {isOpen ? strings.less : strings.more}
      </button>
      {isOpen && children}
    </>
  );
}
