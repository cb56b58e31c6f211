/**
 * A deployment may replace the files while the page is open, so that lazy modules are gone. When one fails to load, the
 * page checks for a new version and reloads once, at the same place.
 */
import * as strings from '#strings/shell.ts';
import { pageAddress } from '../../base/browser/page-address.ts';
import { captureReloadState, type Place, reloadAt } from '../../document/open/place.ts';

/** The version that this tab last reloaded for, to prevent a reload loop. */
const TRIED = 'lightcone.version';

export function watchForNewVersion(): void {
  // The place is captured now, before the page closes the dialog that failed.
  addEventListener(
    'vite:preloadError',
    () => void reloadIfNewer(captureReloadState(strings.lightconeWasUpdatedYourWork)),
  );
}

async function reloadIfNewer(here: Place): Promise<void> {
  const entry = /assets\/index-[\w-]+\.js/g;
  try {
    const page = await (await fetch(pageAddress(''), { cache: 'no-store' })).text();
    const version = page.match(entry)?.join();
    const [own = ''] = document.querySelector<HTMLScriptElement>('script[type="module"]')?.src.match(entry) ?? [];
    if (version === undefined || version.includes(own) || sessionStorage.getItem(TRIED) === version) return;
    sessionStorage.setItem(TRIED, version);
  } catch {
    return; // offline, or no storage: the page reports the failed load
  }
  reloadAt(here);
}
