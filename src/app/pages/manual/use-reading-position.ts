/** Scrolls to a link's heading, and restores the scroll position on Back and Forward. */
import { type ComponentProps, useLayoutEffect, useRef } from 'react';
import type { ManualPlace } from '../../../prose/manual-address.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { scrollPositions } from '../../document/open/trail.ts';

/** The props of the element that scrolls. `isPaused`: it shows something other than the page. */
export function useReadingPosition(place: ManualPlace, isPaused: boolean): ComponentProps<'main'> {
  const ref = useRef<HTMLElement>(null);
  const address = useRef('');
  useLayoutEffect(() => {
    address.current = currentHash();
    if (ref.current !== null) goTo(ref.current, place.heading, scrollPositions.get(address.current));
  }, [place]);
  useLayoutEffect(() => {
    if (isPaused) ref.current?.scrollTo(0, 0);
  }, [isPaused]);
  return {
    ref,
    onScroll: ({ currentTarget }) => {
      if (!isPaused) scrollPositions.set(address.current, currentTarget.scrollTop);
    },
  };
}

/** Also moves the focus, so that keys scroll the text and Tab continues from the heading. */
function goTo(scroller: HTMLElement, id: string, position: number | undefined): void {
  const headings = [...scroller.querySelectorAll<HTMLElement>('[data-heading]')];
  const heading = headings.find(({ dataset }) => dataset.heading === id);
  (heading ?? headings[0])?.focus({ preventScroll: true });
  if (position === undefined && heading !== undefined) heading.scrollIntoView();
  else scroller.scrollTo(0, position ?? 0);
}
