/** Serves the files of a folder on loopback. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, resolve, sep } from 'node:path';
import { messageOf, OptionError } from '../api/input-error.ts';
import { hostRefusal } from './allowed-hosts.ts';

export const DEFAULT_PORT = 4173;

const CONTENT_TYPES = new Map([
  ['.html', 'text/html; charset=utf-8'],
  ['.js', 'text/javascript; charset=utf-8'],
  ['.css', 'text/css; charset=utf-8'],
  ['.txt', 'text/plain; charset=utf-8'],
  ['.xml', 'application/xml'],
  ['.svg', 'image/svg+xml'],
  ['.woff2', 'font/woff2'],
  ['.json', 'application/json'],
  ['.webmanifest', 'application/manifest+json'],
  ['.png', 'image/png'],
  ['.webp', 'image/webp'],
]);
/** Its name changes with its content, so a browser may keep it, and the code that it compiled from it. */
const HASHED_ASSET = /^\/assets\/[^/]+-[\w-]{8}\.(js|css|woff2)$/;
/** It gets its closing slash, because a page's addresses are relative. */
const FOLDER_PATH = /^(?:\/[\w-]+)+$/;
const PLAIN_TEXT = { 'content-type': 'text/plain' };

/** Called with the path of each request, before its file is read. Bytes that it returns are served instead. */
type BeforeRead = (pathname: string, base: string) => Promise<Uint8Array | undefined>;

/** Returns the port. Port 0 picks a free one. */
export async function serveFolder(folder: string, port: number, beforeRead: BeforeRead): Promise<number> {
  const server = createServer((request, response) => {
    respond(resolve(folder), request, response, beforeRead).catch((error) =>
      response.writeHead(500, PLAIN_TEXT).end(messageOf(error)),
    );
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port; // a string only for a pipe
}

/** Starts a server on the port of `--port`. Without one it takes the default port, or else a free one. */
export async function listen(start: (port: number) => Promise<number>, port: number | undefined): Promise<number> {
  if (port === undefined) return start(DEFAULT_PORT).catch(() => start(0));
  return start(port).catch((error: NodeJS.ErrnoException) => {
    const reason = error.code === 'EADDRINUSE' ? 'is in use' : `cannot be used (${messageOf(error)})`;
    throw new OptionError('port', `port: ${port} ${reason}; choose another one, or leave the option out`);
  });
}

async function respond(
  root: string,
  request: IncomingMessage,
  response: ServerResponse,
  beforeRead: BeforeRead,
): Promise<void> {
  const refusal = hostRefusal(request.headers.host, request.socket.localPort);
  if (refusal !== undefined) return void response.writeHead(403, PLAIN_TEXT).end(refusal);
  const [pathname = '/'] = (request.url ?? '/').split('?');
  const read = async (path: string): Promise<Uint8Array | undefined> => {
    const found = fileAt(root, path);
    return found === undefined
      ? undefined
      : ((await beforeRead(path, baseOf(request))) ?? readFile(found).catch(() => undefined));
  };
  const file = fileAt(root, pathname);
  const content = await read(pathname);
  if (content === undefined && FOLDER_PATH.test(pathname) && (await read(`${pathname}/`)) !== undefined)
    return void response.writeHead(302, { location: request.url?.replace(pathname, `${pathname}/`) }).end();
  if (file === undefined || content === undefined) return void response.writeHead(404, PLAIN_TEXT).end('not found');
  const type = CONTENT_TYPES.get(extname(file)) ?? 'application/octet-stream';
  const cache = HASHED_ASSET.test(pathname) ? 'max-age=31536000' : 'no-cache';
  response.writeHead(200, { 'content-type': type, 'cache-control': cache }).end(content);
}

/** The server's address as the visitor knows it, also behind a proxy. */
function baseOf({ headers, socket }: IncomingMessage): string {
  const scheme = headers['x-forwarded-proto'] === 'https' ? 'https' : 'http';
  return `${scheme}://${headers.host ?? `localhost:${socket.localPort}`}/`;
}

/** undefined: the path is malformed, or leads outside the folder. */
function fileAt(root: string, pathname: string): string | undefined {
  try {
    const file = join(root, decodeURIComponent(pathname.endsWith('/') ? `${pathname}index.html` : pathname));
    return file.startsWith(root + sep) ? file : undefined;
  } catch {
    return undefined;
  }
}
