import { OptionError } from '../api/input-error.ts';

const LOCAL_HOST = /^(?:localhost|[\d.]{7,15}|\[::1\])(?::\d+)?(?:[/?#]|$)/i;
const DOMAIN = /^(?:[\p{L}\d-]+\.)+\p{L}{2,}(?::\d+)?(?:[/?#]|$)/u;

/** The address of a site's folder, with its last slash, from what people type or copy from the address bar. */
export function readBaseAddress(raw: unknown): string {
  const typed = String(raw).trim();
  const full = `${LOCAL_HOST.test(typed) ? 'http://' : DOMAIN.test(typed) ? 'https://' : ''}${typed}`;
  const url = /^https?:\/\/(?!\/|https?:)/i.test(full) && URL.canParse(full) ? new URL(full) : undefined;
  if (url?.username || url?.password)
    throw new OptionError('base', 'base is written into every page: leave out the user name and password');
  const folder = url?.pathname.replace(/\/index\.html$|\/+$/, '') ?? '';
  if (url === undefined || !/^[\w.:[\]-]+$/.test(url.host) || /\.html?$/.test(folder))
    throw new OptionError(
      'base',
      `base takes the address that the folder will have, e.g. https://example.org/lab/, not "${raw}"`,
    );
  return `${url.origin}${folder}/`;
}
