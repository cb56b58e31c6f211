/**
 * A chat previews an address by its path. So a page's path stays in the address only while the lab shows something of
 * that page. Leaving it at the start would look like a redirect to a search engine.
 */
import { pathOfHash, routeOfPath } from '../../../core/scenario/link/page-path.ts';
import { currentHash, currentPath, HAS_PAGES, pageAddress } from './page-address.ts';

export function leaveUnrelatedPath(): void {
  if (routeOfPath(pathOfHash(currentHash())) !== routeOfPath(currentPath())) leavePath();
  // A phone's own Share button may prefer these to the address.
  if (HAS_PAGES && location.hash !== '')
    for (const tag of document.querySelectorAll('link[rel="canonical"], meta[property="og:url"]')) tag.remove();
}

/** Keeps relative links right, whichever path the address has. */
export function keepLinksAtRoot(): void {
  if (!HAS_PAGES) return;
  // Browsers resolve these again under each new address.
  for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel="icon"], link[rel="manifest"]'))
    link.setAttribute('href', link.href);
  // A `#` link that is copied, dragged or opened in a new tab would take this page's path along.
  const onPress = ({ target }: Event): void => {
    if (target instanceof Element && target.closest('a[href^="#"]:not(#static-page *)')) leavePath();
  };
  for (const type of ['pointerdown', 'contextmenu']) addEventListener(type, onPress, { capture: true });
}

function leavePath(): void {
  if (currentPath() === '') return;
  history.replaceState(history.state, '', pageAddress(location.search + currentHash()));
}
