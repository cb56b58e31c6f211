/** The layout of a content page, below the header: its width, breadcrumbs and scroll position. */
import type { ReactNode } from 'react';
import controls from '../../../views/ui/controls.module.css';
import type { Crumb } from '../../document/open/page.ts';
import { Breadcrumbs } from './breadcrumbs.tsx';
import { Header } from './header.tsx';
import { CurrentInputNote } from './input-note.tsx';
import styles from './page-frame.module.css';
import { type PageOptions, usePageScroller } from './use-page-scroller.ts';

interface PageFrameProps extends PageOptions {
  /** The pages above this one. */
  readonly crumbs?: readonly Crumb[];
  /** For a page at the address of a topic or a failure, where the app shows no header. */
  readonly hasHeader?: boolean;
  readonly children: ReactNode;
}

export function PageFrame({ crumbs = [], hasHeader = false, children, ...options }: PageFrameProps) {
  const scroller = usePageScroller(options);
  return (
    <>
      {hasHeader && <Header />}
      {hasHeader && <CurrentInputNote />}
      <main {...scroller} className={`${controls.page} ${styles.page}`}>
        <div className={styles.sheet}>
          {crumbs.length > 0 && <Breadcrumbs crumbs={crumbs} />}
          {children}
        </div>
      </main>
    </>
  );
}
