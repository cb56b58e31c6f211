/** Shares the pages of a site among threads. Both sides are here: each thread runs this file. */
import { availableParallelism, totalmem } from 'node:os';
import { present } from '../../core/base/assert.ts';
import { defineThread, shareAmong } from '../api/thread.ts';
import { PAGE_FILES, SITE_FILES } from './file-names.ts';
import { readPage } from './pages.ts';
import { type MadeFile, pageFile, type Site, siteFile } from './site-files.ts';

/** A thread holds all protocols, a rasteriser and its recent runs. */
const BYTES_PER_THREAD = 2 ** 30;

const startThread = defineThread(import.meta.url, 'site', async (site: Site) => async (route: string) => {
  try {
    const page = present(await readPage(route), 'page');
    return await Promise.all(PAGE_FILES.map((file) => pageFile(page, file, site)));
  } catch (cause) {
    throw new Error(`the page ${route} could not be made`, { cause });
  }
});

export async function makeSite(
  routes: readonly string[],
  site: Site,
  onProgress: (done: number) => void,
): Promise<readonly MadeFile[]> {
  const files = await Promise.all(SITE_FILES.map(async (name) => present(await siteFile(name, site), name)));
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const length = Math.min(availableParallelism(), routes.length, Math.ceil(memory / BYTES_PER_THREAD));
  const threads = Array.from({ length }, () => startThread(site));

  let done = 0;
  onProgress(done);
  await shareAmong(threads, routes.values(), (made) => {
    files.push(...made);
    done += 1;
    onProgress(done);
  });
  return files;
}
