import { CACHE_NAME, CACHE_PREFIX, worker } from './scope.ts';

/** The entry of an old cache that lists the tabs that were open when it was replaced. They may still need its files. */
const TABS = './open-tabs.json';
/** A tab that is never closed would otherwise keep every later version. The oldest stay, because its own is among them. */
const MAX_OLD_CACHES = 5;

export async function deleteUnusedCaches(): Promise<void> {
  const { registration } = worker;
  // The list is there if the host went back to this version.
  await (await caches.open(CACHE_NAME)).delete(TABS);
  const names = await caches.keys();
  // One of the caches may belong to a newer worker, which will clean up in its turn.
  if (registration.installing !== null || registration.waiting !== null) return;
  const clients = await worker.clients.matchAll({ includeUncontrolled: true });
  const openTabs = clients.filter(({ url }) => url.startsWith(registration.scope)).map(({ id }) => id);
  let kept = 0;
  for (const name of names) {
    if (name === CACHE_NAME || !name.startsWith(CACHE_PREFIX)) continue;
    const cache = await caches.open(name);
    const tabs: readonly string[] = (await (await cache.match(TABS))?.json()) ?? openTabs;
    if (kept < MAX_OLD_CACHES && tabs.some((id) => openTabs.includes(id))) {
      await cache.put(TABS, new Response(JSON.stringify(tabs)));
      kept += 1;
    } else await caches.delete(name);
  }
}
