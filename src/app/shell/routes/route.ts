import type { Page } from '../../document/open/page.ts';

/**
 * An address whose files have loaded: a function that opens it, or the address that it redirects to. Loading changes
 * nothing, because the user may navigate on meanwhile.
 */
export type Route = (() => Page) | string;
