import { PAGE } from './build.ts';
import { BUILD } from './scope.ts';

/**
 * Throws if the server sends something else: a page in place of a missing file, or another version's page during an
 * upload. It does not compare digests, because some hosts rewrite the files that they serve.
 */
export async function download(file: string, signal: AbortSignal | null = null): Promise<Response> {
  const response = await fetch(file, { cache: 'no-cache', signal });
  if (response.ok && (await isExpected(file, response))) return response;
  throw new Error(`The server did not send ${file} of this version (status ${response.status}).`);
}

async function isExpected(file: string, response: Response): Promise<boolean> {
  if (file !== PAGE) return !response.headers.get('content-type')?.startsWith('text/html');
  const page = await response.clone().text();
  return BUILD.firstLoad.every((asset) => page.includes(asset.slice(PAGE.length)));
}
