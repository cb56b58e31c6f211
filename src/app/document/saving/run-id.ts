/** A saved run's id says whether it began on a page. Those have their own limit, so that they push out no other work. */
import { newId } from '../../base/browser/new-id.ts';
import { getOpen } from '../open/open.ts';

const FROM_PAGE = 'page_';

export function newRunId(): string {
  return (getOpen().pageRun === undefined ? '' : FROM_PAGE) + newId();
}

export function isFromPage({ id }: { readonly id: string }): boolean {
  return id.startsWith(FROM_PAGE);
}
