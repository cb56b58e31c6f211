/** The layout of a content page, below the header: its width, breadcrumbs and scroll position. */
import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import * as strings from '#strings/shell.ts';
import controls from '../../../views/ui/controls.module.css';
import { getOpen, usePage } from '../../document/open/open.ts';
import type { Crumb } from '../../document/open/page.ts';
import { scrollPositions, useTrail } from '../../document/open/trail.ts';
import { Breadcrumbs } from './breadcrumbs.tsx';
import styles from './page-frame.module.css';

interface PageFrameProps {
  /** For the browser's tab and history. The page writes its own `h1`. */
  readonly title: string;
  /** The pages above this one. */
  readonly crumbs?: readonly Crumb[];
  /** Topics, lessons and runs that are opened from here get a breadcrumb with `title` that leads back. */
  readonly isOrigin?: boolean;
  /** The id of the element that a link opens the page at; by default its top. */
  readonly opensAt?: string | undefined;
  readonly children: ReactNode;
}

export function PageFrame({ title, crumbs = [], isOrigin = false, opensAt, children }: PageFrameProps) {
  const page = usePage();
  const scroller = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `page` is a new object after each navigation
  useLayoutEffect(() => {
    const position = scrollPositions.get(getOpen().ownAddress);
    const target = position === undefined && opensAt !== undefined ? document.getElementById(opensAt) : null;
    if (target === null) scroller.current?.scrollTo(0, position ?? 0);
    else target.scrollIntoView();
    // Keys scroll the page, and Tab goes on from here.
    if (!scroller.current?.contains(document.activeElement)) scroller.current?.focus({ preventScroll: true });
  }, [page]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: as above
  useEffect(() => {
    if (isOrigin) useTrail.setState({ crumb: { title, address: getOpen().ownAddress } });
    document.title = strings.titleOf(title);
    return () => {
      document.title = strings.lightcone;
      if (isOrigin) useTrail.setState({ crumb: undefined });
    };
  }, [page, title, isOrigin]);
  return (
    <main
      ref={scroller}
      className={`${controls.page} ${styles.page}`}
      tabIndex={-1}
      onScroll={({ currentTarget }) => scrollPositions.set(getOpen().ownAddress, currentTarget.scrollTop)}
    >
      <div className={styles.sheet}>
        {crumbs.length > 0 && <Breadcrumbs crumbs={crumbs} />}
        {children}
      </div>
    </main>
  );
}
