import { hashAt, isPagePath } from '../../../../core/scenario/link/page-path.ts';
import { assetsIn, PAGE } from './build.ts';
import { download } from './download.ts';
import { BUILD, CACHE_NAME, worker } from './scope.ts';

/** How long a navigation waits for the network if the cache can answer it. */
const NETWORK_TIMEOUT_MS = 3_000;

/** When a page that the network did not send was last redirected to the front page. */
let redirectedAt = -Infinity;

/** Navigations are network-first, so that a new version appears at once. All else is cache-first. */
export async function respond(request: Request): Promise<Response> {
  const file = location.origin + new URL(request.url).pathname.replace(/\/index\.html$/, '/');
  const cached = await caches.match(file, { cacheName: CACHE_NAME });
  // A tab of an older version finds its files in an older cache.
  if (request.mode !== 'navigate') return cached ?? (await caches.match(file)) ?? fetch(request);
  if (cached !== undefined) return isRedirected() ? cached : fetchInTime(request).catch(() => cached);
  const { scope } = worker.registration;
  const path = file.slice(scope.length);
  if (isPagePath(path, BUILD.topics)) {
    const { search, hash } = new URL(request.url);
    return fetchInTime(request).catch(() => redirectToCache(scope + search + hashAt(path, hash)));
  }
  return fetch(request).catch(async () => (await caches.match(PAGE, { cacheName: CACHE_NAME })) ?? Response.error());
}

function redirectToCache(address: string): Response {
  redirectedAt = performance.now();
  return Response.redirect(address);
}

/** The navigation that follows such a redirect does not wait for the network again. */
function isRedirected(): boolean {
  const elapsedMs = performance.now() - redirectedAt;
  redirectedAt = -Infinity;
  return elapsedMs < NETWORK_TIMEOUT_MS;
}

/** The timeout covers the whole page and the new assets that it names, because it cannot start without them. */
async function fetchInTime(request: Request): Promise<Response> {
  const controller = new AbortController();
  const { signal } = controller;
  const timer = setTimeout(() => controller.abort(), NETWORK_TIMEOUT_MS);
  try {
    const response = await fetch(request, { signal });
    if (response.status >= 500) throw new Error(`The server failed with status ${response.status}.`);
    // A page below the root names them as `../../assets/…`.
    const page = (await response.clone().text()).replace(/"(?:\.\.\/)+/g, '"./');
    const assets = assetsIn(page).filter((file) => !Object.hasOwn(BUILD.files, file));
    const cache = await caches.open(CACHE_NAME);
    await Promise.all(assets.map(async (file) => cache.put(file, await download(file, signal))));
    return response;
  } finally {
    clearTimeout(timer);
  }
}
