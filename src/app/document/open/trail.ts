/** Where the reader came from, so that breadcrumbs and Back lead there, to the same scroll position and search. */
import type { MouseEvent } from 'react';
import { create } from 'zustand';
import { currentHash } from '../../base/browser/page-address.ts';
import { getOpen } from './open.ts';
import type { Crumb } from './page.ts';

export const FRONT_ADDRESS = '#/';
export const TOPICS_ADDRESS = '#/topics';

/** `part`: a section of the protocol's runs. */
export function topicAddress(id: string, part?: string): string {
  return `#/topic/${id}${part === undefined ? '' : `/${slugOf(part)}`}`;
}

/** A big idea is presented and shared as a lesson. This is its first step. */
export function ideaLessonAddress(id: string): string {
  return `#/lesson/idea/${id}/1`;
}

export function slugOf(part: string): string {
  return part.toLowerCase().replace(/[^a-z0-9]+/g, '-');
}

interface Trail {
  /** The breadcrumb that the shown page gives to the topics, lessons and runs that it links to. */
  readonly crumb?: Crumb | undefined;
  /** The address of the link that is being followed. */
  readonly link?: string | undefined;
  /** What is typed into the search field of the front page or the overview. */
  readonly search: string;
  /** The overview's list of all lessons is open. */
  readonly showsLessons: boolean;
}

export const useTrail = create<Trail>(() => ({ search: '', showsLessons: false }));

/** By address. The browser restores only the window's position, and here an element scrolls. */
export const scrollPositions = new Map<string, number>();

/** A link opens its page afresh. Only a link with `data-back`, such as a breadcrumb, returns to where the reader was. */
export function onLinkClick({ target }: MouseEvent): void {
  const link = target instanceof Element ? target.closest('a') : null;
  if (link === null) return;
  noteLink(link.hash);
  if (link.hasAttribute('data-back')) return;
  scrollPositions.delete(link.hash);
  if (link.hash === TOPICS_ADDRESS || link.hash === FRONT_ADDRESS) useTrail.setState({ search: '' });
}

/** Only a link of the page hands its breadcrumb on. A typed address, or a result of the header's search, has none. */
export function noteLink(hash: string): void {
  useTrail.setState({ link: hash });
}

/** Writes that breadcrumb into the new history entry, where Back and a reload find it. */
export function keepOrigin(): void {
  const { link, crumb: origin = getOpen().origin } = useTrail.getState();
  useTrail.setState({ link: undefined });
  if (origin && link === currentHash() && history.state === null) history.replaceState({ origin }, '', link);
}
