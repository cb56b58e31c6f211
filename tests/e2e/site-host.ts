/** A static host that has the built lab and a few of its pages under a sub-path. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

export type Site = Awaited<ReturnType<typeof startSite>>;

const FOLDER = '/course/lab/';
const ROUTES = ['#/', '#/topic/raft', '#/raft/leader-crashes', '#/lesson/raft/figure-8', '#/manual/tutorial'];
const TYPES = { js: 'text/javascript', css: 'text/css', html: 'text/html', svg: 'image/svg+xml' };

export async function startSite() {
  const server = createServer(async (request, response) => {
    if (site.isDown) return void response.destroy();
    const { pathname } = new URL(request.url, address);
    const file = pathname.replace(/\/$/, '/index.html').slice(FOLDER.length);
    const content = pathname.startsWith(FOLDER) && (await site.read(file).catch(() => undefined));
    // A browser asks for this icon when it shows a text file.
    if (!content && pathname !== '/favicon.ico') site.missing.push(pathname);
    const type = TYPES[file.split('.').at(-1)] ?? 'text/plain';
    response.writeHead(content ? 200 : 404, { 'content-type': type, 'cache-control': 'no-cache' }).end(content || '');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `http://localhost:${server.address().port}${FOLDER}`;
  const pages = JSON.parse(
    execFileSync('node', ['scripts/run.mjs', 'tests/e2e/print-pages.ts', address, ...ROUTES], { encoding: 'utf8' }),
  );
  const site = {
    address,
    isDown: false,
    missing: [] as string[],
    read: async (file: string): Promise<string | Buffer> => pages[file] ?? readFile(`dist/${file}`),
    stop: () => server.close().closeAllConnections(),
  };
  return site;
}
