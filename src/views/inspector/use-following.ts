/** The scrolling and the keys of a virtualized list of events or lines. */
import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { useSize } from '../ui/use-size.ts';
import { type ListGeometry, scrollNear, scrollTo } from './list-window.ts';

export const ROW = 26;
/** The playhead stays at this fraction of the height, so that the next events are visible too. */
const PLAYHEAD = 0.72;

/** Auto-scrolls the list with the playhead until the user scrolls, navigates by keyboard or selects. */
export function useFollowing(
  count: number,
  happened: number,
  follows: boolean,
  selected: EventId | undefined,
  selectedRow = 0,
) {
  const list = useRef<HTMLDivElement>(null);
  const size = useSize(list);
  const [scroll, setScroll] = useState(0);
  const [following, setFollowing] = useState(follows);
  const autoScrollTop = useRef(0);
  const geometry: ListGeometry = { count, row: ROW, view: size?.height ?? 0 };
  const moveTo = (position: number) => {
    if (list.current === null) return;
    list.current.scrollTop = position;
    autoScrollTop.current = list.current.scrollTop;
  };
  const stayAt = (row: number) => {
    setFollowing(false);
    moveTo(scrollNear(geometry, row, list.current?.scrollTop ?? 0));
    setScroll(autoScrollTop.current);
  };
  const target = scrollTo(geometry, happened - 1, PLAYHEAD);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `moveTo` uses only refs
  useLayoutEffect(() => {
    if (following && geometry.view > 0) moveTo(target);
  }, [following, target, geometry.view]);
  // Scroll to an event that was selected in another view.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new selection moves the list, not a growing run
  useLayoutEffect(() => {
    if (selected !== undefined && geometry.view > 0) stayAt(selectedRow);
  }, [selected, geometry.view]);
  const onScroll = () => {
    const position = list.current?.scrollTop ?? 0;
    setScroll(position);
    // Programmatic scrolling also fires this event. A different position means that the user scrolled.
    if (Math.abs(position - autoScrollTop.current) > 2) setFollowing(false);
  };
  return { list, geometry, scroll: following ? target : scroll, following, setFollowing, stayAt, onScroll };
}

/** The number of rows that a key moves by. 0 means seek to the active row; undefined means an unhandled key. */
export function stepOf(event: KeyboardEvent, page: number, all: number): number | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey) return undefined;
  const keys = ['Enter', 'ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End'];
  return [0, 1, -1, page, -page, -all, all][keys.indexOf(event.key)];
}
