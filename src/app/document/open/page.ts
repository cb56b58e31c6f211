/** Which page is shown. */

import { useSyncExternalStore } from 'react';
import type { LinkFailure } from '../../../core/scenario/read-link.ts';
import type { GalleryRun } from '../../../core/sim/protocol/presentation.ts';
import type { ManualPlace } from '../../base/addresses/manual-address.ts';
import { returnSession } from './borrowed-session.ts';

/** Pages that need nothing but their address. `yours`: the runs saved in this browser; `log`: an imported log. */
export const PLAIN_PAGES = [
  'topics',
  'courses',
  'failures',
  'puzzles',
  'yours',
  'log',
  'history',
  'grade',
  'tape',
  'gossip-glomers',
] as const;

export type Page =
  | {
      readonly kind: 'workbench';
      readonly welcome: GalleryRun | undefined;
      /** The protocol of `welcome`. The banner is hidden if an edit changes the protocol. */
      readonly protocol: string;
      readonly earlier: boolean;
    }
  | { readonly kind: 'front' | (typeof PLAIN_PAGES)[number] }
  /** `part`: the group of its runs that the page opens at. */
  | { readonly kind: 'topic'; readonly id: string; readonly part: string | undefined }
  | { readonly kind: 'failure'; readonly id: string }
  /** Two runs side by side. */
  | { readonly kind: 'compare' }
  | { readonly kind: 'course' | 'practice'; readonly hash: string }
  | { readonly kind: 'manual'; readonly place: ManualPlace }
  | { readonly kind: 'broken'; readonly failure: LinkFailure; readonly hash: string };

export const WORKBENCH = { kind: 'workbench', welcome: undefined, protocol: '', earlier: false } as const;

let page: Page = WORKBENCH;
/** The page before the log was shown. Going back to it restores it without reopening the run. */
let beforeLog: { readonly hash: string; readonly page: Page } | undefined;
let lastHash = '';
const listeners = new Set<() => void>();

export function usePage(): Page {
  return useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    currentPage,
    currentPage,
  );
}

export function currentPage(): Page {
  return page;
}

/** The page before the log, if `hash` leads back to it. */
export function pageBeforeLog(hash: string): Page | undefined {
  return page.kind === 'log' && beforeLog?.hash === hash ? beforeLog.page : undefined;
}

export function show(next: Page): void {
  returnSession();
  if (next.kind === 'log' && page.kind !== 'log') beforeLog = { hash: lastHash, page };
  page = next;
  noteHash();
  for (const listener of listeners) listener();
}

/** Records that the current address is the one that is shown. */
export function noteHash(): void {
  lastHash = location.hash;
}

export function hasNewHash(): boolean {
  return location.hash !== lastHash;
}
