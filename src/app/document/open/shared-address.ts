import { asPageLink } from '../../../teach/page-links.ts';
import { HAS_PAGES, pageAddress } from '../../base/browser/page-address.ts';

/** The whole address to send to others. On a site with pages it has a page's path, and so that page's preview. */
export function sharedAddress(hash: string, query: string = ''): string {
  return pageAddress(HAS_PAGES ? asPageLink(hash, query) : query + hash);
}
