/** A static page is painted before the lab's scripts take the main thread. */
import { onFrame } from '../../../scheduling/frame-loop.ts';

/** A tab that is hidden gets no frames. */
const LONGEST_WAIT_MS = 300;

export function shownStaticPage(): HTMLElement | null {
  return document.querySelector(':root:not([data-skips-page]) #static-page');
}

export async function staticPagePainted(): Promise<void> {
  if (shownStaticPage() === null) return;
  await new Promise((resolve) => {
    setTimeout(resolve, LONGEST_WAIT_MS);
    const stop = onFrame(() => {
      stop();
      setTimeout(resolve);
    });
  });
}
