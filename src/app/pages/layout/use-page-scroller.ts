/** What each content page does with its main element and the browser's tab. */
import { type ComponentProps, useEffect, useLayoutEffect, useRef } from 'react';
import * as strings from '#strings/shell.ts';
import { getOpen, usePage } from '../../document/open/open.ts';
import { scrollPositions, useTrail } from '../../document/open/trail.ts';

export interface PageOptions {
  /** For the browser's tab and history. The page writes its own `h1`. */
  readonly title: string;
  /** Topics, lessons and runs that are opened from here get a breadcrumb with `title` that leads back. */
  readonly isOrigin?: boolean | undefined;
  /** The id of the element that a link opens the page at; by default its top. */
  readonly opensAt?: string | undefined;
}

/** Returns the props of the element that scrolls, which keeps its position for Back. */
export function usePageScroller({ title, isOrigin = false, opensAt }: PageOptions): ComponentProps<'main'> {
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
  return {
    ref: scroller,
    tabIndex: -1,
    onScroll: ({ currentTarget }) => scrollPositions.set(getOpen().ownAddress, currentTarget.scrollTop),
  };
}
