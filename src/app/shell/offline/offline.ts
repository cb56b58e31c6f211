/** After the first visit the lab works offline: a service worker, written by the build, caches its files. */

import { LANGUAGE } from '#language';
import { labFile } from '../../base/browser/page-address.ts';
import { watchForNewVersion } from './new-version.ts';

/** Registers the service worker after a delay, so that it does not compete with the first load. */
export function keepForOffline(): void {
  // The single-file build has nothing to cache.
  if (!import.meta.env.PROD || import.meta.env.MODE === 'single') return;
  watchForNewVersion();
  setTimeout(() => register(ATTEMPTS), DELAY_MS);
}

const DELAY_MS = 2_000;
const RETRY_MS = 15_000;
/** Ten minutes of retries. */
const ATTEMPTS = 40;

/**
 * Retries until the worker controls the page. Firefox aborts an installation after a minute, and any browser does when
 * the connection is lost. Registering again resumes it, and does nothing while it is still running.
 */
function register(attempts: number): void {
  const { serviceWorker } = navigator;
  // This fails in private windows and on file: pages. The lab then works while the page is open.
  serviceWorker?.register(labFile(LANGUAGE === 'en' ? 'sw.js' : `sw.js?lang=${LANGUAGE}`)).catch(() => {});
  if (attempts > 1) setTimeout(() => serviceWorker?.controller === null && register(attempts - 1), RETRY_MS);
}
