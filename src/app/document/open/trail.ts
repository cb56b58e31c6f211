/** Where the reader came from, so that breadcrumbs and Back lead there, to the same scroll position and search. */
import type { MouseEvent } from 'react';
import { create } from 'zustand';

export interface Crumb {
  readonly title: string;
  /** Left out: plain text. */
  readonly address?: string;
}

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
  /** The last page that led on to topics, lessons and runs, such as a course. undefined: the overview of topics. */
  readonly origin: Crumb | undefined;
  /** What is typed into the search field of the front page or the overview. */
  readonly search: string;
  /** The overview's list of all lessons is open. */
  readonly showsLessons: boolean;
}

export const useTrail = create<Trail>(() => ({ origin: undefined, search: '', showsLessons: false }));

/** By address. The browser restores only the window's position, and here an element scrolls. */
export const scrollPositions = new Map<string, number>();

/** A link opens its page afresh. Only a link with `data-back`, such as a breadcrumb, returns to where the reader was. */
export function forgetLinkTarget({ target }: MouseEvent): void {
  const link = target instanceof Element ? target.closest('a') : null;
  if (link === null || link.hasAttribute('data-back')) return;
  scrollPositions.delete(link.hash);
  if (link.hash === TOPICS_ADDRESS || link.hash === FRONT_ADDRESS) useTrail.setState({ search: '' });
}
