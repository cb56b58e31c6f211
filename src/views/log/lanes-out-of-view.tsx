/** Counts the lanes above and below the visible ones. A press scrolls to them. */
import { type RefObject, useEffect, useState } from 'react';
import * as strings from '#strings/log.ts';
import { classes } from '../ui/classes.ts';
import controls from '../ui/controls.module.css';
import styles from './log.module.css';

interface LanesOutOfViewProps {
  /** The element that scrolls. */
  readonly body: RefObject<HTMLElement | null>;
  readonly rows: readonly { readonly y: number }[];
}

export function LanesOutOfView({ body, rows }: LanesOutOfViewProps) {
  const [{ top, height }, setView] = useState({ top: 0, height: Infinity });
  useEffect(() => {
    const element = body.current;
    if (element === null) return;
    const measure = () => setView({ top: element.scrollTop, height: element.clientHeight });
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, [body]);
  const above = rows.filter(({ y }) => y < top).length;
  const below = rows.filter(({ y }) => y > top + height).length;
  const button = (words: string, pages: number) => (
    <button
      type="button"
      className={classes(controls.button, styles.more)}
      onClick={() => body.current?.scrollBy(0, pages * height)}
    >
      {words}
    </button>
  );
  return (
    <div className={styles.outOfView}>
      {above > 0 && button(strings.lanesAbove(above), -0.8)}
      {below > 0 && button(strings.lanesBelow(below), 0.8)}
    </div>
  );
}
