// Caches belong to the origin, which other labs may share: the name has this lab's folder.
// Workers of earlier releases delete whatever begins with "lightcone-".
const OWN = 'lightcone ' + self.registration.scope + ' ';
const NAME = OWN + "111111111111";
// The page registers sw.js?lang=es. The files of other languages are left out.
const LANGUAGE = /[?&]lang=([^&]+)/.exec(self.location.search)?.[1];
const FILES = ["./","./assets/index-1.js","./assets/lazy-1.js","./assets/shared.js","./index.html","./licenses.txt","./theme.js"].filter((file) => [undefined, LANGUAGE].includes(/language\.([^.]+)\.texts/.exec(file)?.[1]));
self.addEventListener('install', (event) => {
  event.waitUntil(keepAll().then(() => self.skipWaiting()));
});
// One after the other and with pauses: the run that plays meanwhile goes on smoothly. What is kept already stays.
async function keepAll() {
  const cache = await caches.open(NAME);
  for (const file of FILES) {
    if ((await cache.match(file)) !== undefined) continue;
    await cache.add(file);
    await new Promise((done) => setTimeout(done, 10));
  }
}
self.addEventListener('activate', (event) => {
  event.waitUntil(deleteOld().then(() => self.clients.claim()));
});
// The version before this one stays: a page that was open before goes on with its parts.
async function deleteOld() {
  const own = [];
  for (const name of await caches.keys()) if (name !== NAME && (await isOwn(name))) own.push(name);
  await Promise.all(own.slice(0, -1).map((name) => caches.delete(name)));
}
// Earlier releases named a cache by its version alone. It is ours if this lab's page is the only one in it.
async function isOwn(name) {
  if (!/^lightcone-[0-9a-f]{12}$/.test(name)) return name.startsWith(OWN);
  const pages = (await (await caches.open(name)).keys()).filter(({ url }) => url.endsWith('/'));
  return pages.length === 1 && pages[0].url === self.registration.scope;
}
async function kept(request) {
  const own = await caches.open(NAME);
  return (await own.match(request, { ignoreSearch: true })) ?? caches.match(request, { ignoreSearch: true });
}
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== self.location.origin) return;
  if (request.cache === 'no-store') return; // a page asks which version there is now
  event.respondWith(
    request.mode === 'navigate'
      ? fetch(request).catch(async () => (await kept(request)) ?? (await kept('./')))
      : kept(request).then((response) => response ?? fetch(request)),
  );
});
