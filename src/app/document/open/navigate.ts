import { subscribeToOpen } from './open.ts';
import type { Page } from './page.ts';

/** The event on `window` that asks the shell to open the current address. `pushState` fires none. */
export const NAVIGATE = 'lightcone:navigate';

/** Opens an address in a new history entry. Resolves when its page is shown. */
export function navigate(address: string, entry: object | null = null): Promise<Page> {
  history.pushState(entry, '', address);
  return new Promise((resolve) => {
    const stop = subscribeToOpen(({ page }, before) => {
      if (page === before.page) return;
      stop();
      resolve(page);
    });
    dispatchEvent(new Event(NAVIGATE));
  });
}
