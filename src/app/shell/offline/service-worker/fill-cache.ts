import { digestOf } from './build.ts';
import { download } from './download.ts';
import { BUILD, CACHE_NAME } from './scope.ts';

/** A browser's usual limit of connections to one host. Fetching the files one by one would take minutes. */
const PARALLEL_DOWNLOADS = 6;
/** The pause after each file, so that a run plays smoothly meanwhile. */
const PAUSE_MS = 10;

/** Only adds to this version's cache, so an interruption loses nothing and the next attempt continues. */
export async function fillCache(): Promise<void> {
  const sources = await caches.keys();
  const cache = await caches.open(CACHE_NAME);
  // All loops take their files from this one iterator.
  const files = Object.entries(BUILD.files).values();
  const fill = async () => {
    for (const [file, digest] of files) {
      if (isOtherLanguage(file) || (await cache.match(file)) !== undefined) continue;
      await cache.put(file, (await findCopy(file, digest, sources)) ?? (await download(file)));
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  };
  const results = await Promise.allSettled(Array.from({ length: PARALLEL_DOWNLOADS }, fill));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}

/** Whether the file has the texts of a language other than the one in the worker's URL, such as `sw.js?lang=es`. */
function isOtherLanguage(file: string): boolean {
  const language = /language\.([^.]+)\.texts/.exec(file)?.[1];
  return language !== undefined && language !== new URLSearchParams(location.search).get('lang');
}

async function findCopy(file: string, digest: string, cacheNames: readonly string[]): Promise<Response | undefined> {
  for (const cacheName of cacheNames) {
    const copy = await caches.match(file, { cacheName });
    if (copy !== undefined && (await digestOf(await copy.clone().arrayBuffer())) === digest) return copy;
  }
  return undefined;
}
