/** The entry point of `sw.js` (docs/dev/adr/offline.md). A version takes over only when its cache is complete. */
import { deleteUnusedCaches } from './delete-unused-caches.ts';
import { fillCache } from './fill-cache.ts';
import { respond } from './respond.ts';
import { worker } from './scope.ts';

worker.addEventListener('install', (event) => event.waitUntil(fillCache().then(() => worker.skipWaiting())));

worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim().then(deleteUnusedCaches)));

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== location.origin) return;
  if (request.cache === 'no-store') return; // a tape, or a page that asks which version the server has
  event.respondWith(respond(request));
});
