/** The front page opens no link and saves no run, so the other pages and their routes are loaded on leaving it. */

import { kindOfLink } from '../../core/scenario/link-kind.ts';
import { lazy } from '../../views/ui/lazy.tsx';
import { EMBEDDED } from '../base/browser/embed.ts';
import { hasNewHash, show, WORKBENCH } from '../document/open/page.ts';
import { restoreAddress } from '../document/open/replace-address.ts';
import { importPages } from './import-pages.ts';

export const Pages = lazy(async () => (await importPages()).Pages);

export async function openFirstAddress(): Promise<void> {
  // A history entry may name a saved run.
  const isFront = () => !EMBEDDED && kindOfLink(location.hash).kind === 'empty' && history.state === null;
  if (isFront()) restoreAddress();
  return isFront() ? show({ kind: 'front' }) : openByRoutes(true);
}

/** Follows navigation until `keepAddress` takes over. The returned function stops that. */
export function followFromFront(): () => void {
  const onHash = () => void openByRoutes(false);
  addEventListener('popstate', onHash);
  if (hasNewHash()) onHash();
  return () => removeEventListener('popstate', onHash);
}

async function openByRoutes(start: boolean): Promise<void> {
  await Pages.preload();
  await importPages().then(
    ({ openAddress }) => openAddress(start),
    // On any page but the front page, `Pages` says that it could not be loaded.
    () => show(WORKBENCH),
  );
}
