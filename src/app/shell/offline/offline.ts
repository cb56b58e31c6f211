/** After the first visit the lab works offline: a service worker, written by the build, caches its files. */

import { LANGUAGE } from '#language';
import { labFile } from '../../base/browser/page-address.ts';
import { watchForNewVersion } from './new-version.ts';

/** Registers the service worker after a delay, so that it does not compete with the first load. */
export function keepForOffline(): void {
  // The single-file build has nothing to cache.
  if (!import.meta.env.PROD || import.meta.env.MODE === 'single') return;
  watchForNewVersion();
  setTimeout(() => {
    // This fails in private windows and on file: pages. The lab then works while the page is open.
    navigator.serviceWorker?.register(labFile(LANGUAGE === 'en' ? 'sw.js' : `sw.js?lang=${LANGUAGE}`)).catch(() => {});
  }, DELAY_MS);
}

const DELAY_MS = 2_000;
