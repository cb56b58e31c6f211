import { afterPaint } from '../../../scheduling/frame-loop.ts';
export function shownStaticPage(): HTMLElement | null {
  return document.documentElement.hasAttribute('data-skips-page') ? null : document.getElementById('static-page');
}

/** For how long the static page has been on the screen, real ms; 0 if there is none. */
export function staticPageAge(): number {
  const [paint] = performance.getEntriesByName('first-contentful-paint');
  return paint === undefined || shownStaticPage() === null ? 0 : performance.now() - paint.startTime;
}

export async function staticPagePainted(): Promise<void> {
  // A hidden tab gets no frames.
  if (shownStaticPage() === null || document.hidden) return;
  await new Promise<void>((resolve) => afterPaint(resolve));
}
