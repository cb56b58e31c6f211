/** The lab renders unseen behind a static page, and replaces it once it shows the same. */
import { couldNotLoad } from '#strings/controls.ts';
import { lightcone } from '#strings/shell.ts';
import { earlyPress, shownStaticPage } from '../base/browser/static-page.ts';
import { NAVIGATE } from '../document/open/navigate.ts';
import { currentPage } from '../document/open/open.ts';
import { allowsMotion } from '../document/session/playing.ts';

const BUSY = '[aria-busy="true"]';
const FADE_MS = 120;
const GLIDE_MS = 200;
/** A figure that is off by less does not glide, px. */
const TOLERANCE = 3;

export function takeOverStaticPage(root: HTMLElement): void {
  const page = shownStaticPage();
  const controller = new AbortController();
  const leave = (): void => {
    controller.abort();
    document.getElementById('static-page')?.remove();
    document.title = lightcone;
  };
  if (page === null) return leave();
  for (const type of [NAVIGATE, 'popstate']) addEventListener(type, leave, { signal: controller.signal });
  replaceWhenDrawn(page, root);
}

/** A press on the static figure is kept for the lab, and does not wait for the figure's final places. */
function replaceWhenDrawn(page: HTMLElement, root: HTMLElement): void {
  const picture = page.querySelector('[data-first-picture]');
  const check = (): void => {
    if (!page.isConnected) return observer.disconnect();
    const shown = root.querySelector(picture ? '[data-figure]' : 'main');
    if (currentPage().kind === 'broken' || (shown ?? root).querySelector('[role="alert"]'))
      return page.querySelector('[role="status"]')?.replaceChildren(couldNotLoad);
    if (shown === null || !isDrawn(shown)) return;
    if (
      earlyPress === undefined &&
      (shown.closest(BUSY) ?? shown.querySelector(BUSY) ?? root.querySelector(`[data-sentence]${BUSY}`))
    )
      return;
    observer.disconnect();
    keepReadingPosition(page, root);
    // The static figure already has the places that the lab's processes are gliding to.
    for (const glide of shown.getAnimations({ subtree: true })) if (!(glide instanceof CSSAnimation)) glide.finish();
    page.inert = true;
    root.querySelector<HTMLElement>('main[tabindex], [data-heading]')?.focus({ preventScroll: true });
    fadeOut(page, picture, shown);
    const process = earlyPress?.process;
    if (process)
      shown
        .querySelector(`[data-key="${CSS.escape(process)}"]`)
        ?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  };
  const observer = new MutationObserver(check);
  observer.observe(root, { subtree: true, childList: true, attributeFilter: ['aria-busy'] });
  picture?.addEventListener('click', check);
}

/** Every figure has words. */
function isDrawn(shown: Element): boolean {
  return (shown.querySelector('[data-main-stage], [data-testid="figure"]') ?? shown).textContent.trim() !== '';
}

/** In the manual, the first block in view stays in its place. */
function keepReadingPosition(page: Element, root: Element): void {
  const [before, after] = [page, root].map((one) => one.querySelector('main'));
  if (!before?.scrollTop || !after) return;
  after.scrollTop = before.scrollTop;
  const blocksOf = (main: Element): readonly DOMRect[] =>
    [...main.querySelectorAll('.markdown > *')].map((block) => block.getBoundingClientRect());
  const blocks = blocksOf(before);
  const first = blocks.findIndex(({ bottom }) => bottom > before.offsetTop);
  after.scrollTop += (blocksOf(after)[first]?.top ?? 0) - (blocks[first]?.top ?? 0);
}

/** Unlike a view transition, this lets the lab take presses meanwhile. */
function fadeOut(page: Element, picture: Element | null, figure: Element): void {
  if (!allowsMotion()) return page.remove();
  const transform = picture && glideBetween(picture.getBoundingClientRect(), figure.getBoundingClientRect());
  if (transform) picture.animate({ transform }, { duration: GLIDE_MS, easing: 'ease-out', fill: 'forwards' });
  const fade = page.animate(
    { opacity: 0 },
    { delay: transform ? GLIDE_MS / 2 : 0, duration: FADE_MS, fill: 'forwards' },
  );
  fade.onfinish = () => page.remove();
}

function glideBetween(from: DOMRect, to: DOMRect): string | undefined {
  const x = (to.left + to.right - from.left - from.right) / 2;
  const y = to.top - from.top;
  return Math.hypot(x, y) < TOLERANCE ? undefined : `translate(${x}px, ${y}px)`;
}
