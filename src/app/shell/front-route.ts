/** The front page opens no link, so the other pages and their routes are loaded on leaving it. */

import { kindOfLink } from '../../core/scenario/link-kind.ts';
import { lazy } from '../../views/ui/lazy.tsx';
import { EMBEDDED } from '../base/browser/embed.ts';
import { currentHash } from '../base/browser/page-address.ts';
import { NAVIGATE } from '../document/open/navigate.ts';
import { hasNewHash, leaveEntry, showPage } from '../document/open/open.ts';
import { WORKBENCH } from '../document/open/page.ts';
import { restoreAddress } from '../document/open/replace-address.ts';
import { importPages } from './import-pages.ts';

export const Pages = lazy(async () => (await importPages()).Pages);

export async function openFirstAddress(): Promise<void> {
  // A history entry may name a saved run.
  const isFront = () => !EMBEDDED && kindOfLink(currentHash()).kind === 'empty' && history.state?.run === undefined;
  if (isFront()) restoreAddress();
  return isFront() ? showPage({ kind: 'front' }) : openByRoutes(true);
}

/** Follows navigation. A frame keeps to its run, whatever its host does. The returned function stops that. */
export function followAddress(): () => void {
  const open = () => void openByRoutes(false);
  const controller = new AbortController();
  addEventListener(NAVIGATE, open, { signal: controller.signal });
  if (!EMBEDDED) addEventListener('popstate', open, { signal: controller.signal });
  // The address may have changed before the listener was added.
  if (!EMBEDDED && hasNewHash()) open();
  return () => controller.abort();
}

async function openByRoutes(start: boolean): Promise<void> {
  leaveEntry();
  await Pages.preload();
  await importPages().then(
    ({ openAddress }) => openAddress(start),
    // On any page but the front page, `Pages` says that it could not be loaded.
    () => showPage(WORKBENCH),
  );
}
