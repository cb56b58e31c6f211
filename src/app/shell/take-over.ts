/** The lab first renders hidden behind a static page, and replaces that page once it shows the same content. */

import { couldNotLoad } from '#strings/controls.ts';
import { lightcone } from '#strings/shell.ts';
import { afterPaint } from '../../scheduling/frame-loop.ts';
import { shownStaticPage } from '../base/browser/static-page.ts';
import { NAVIGATE } from '../document/open/navigate.ts';
import { currentPage } from '../document/open/open.ts';
import { allowsMotion } from '../document/session/playing.ts';

const BUSY = '[aria-busy="true"]';
const ALERT = '[role="alert"]';
const TOOLS = '[data-tool-bar]';
const FADE_MS = 120;
const GLIDE_MS = 200;
/** If the static and the live figure are closer than this, the move between them is not animated, px. */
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

/**
 * Replaces the static page once the figure is laid out, or as soon as it is drawn if the user has pressed something.
 */
function replaceWhenDrawn(page: HTMLElement, root: HTMLElement): void {
  const picture = page.querySelector('[data-first-picture]');
  const isFront = page.dataset.kind === 'front';
  const check = (): void => {
    if (!page.isConnected) return observer.disconnect();
    const shown = root.querySelector(picture ? '[data-figure]' : 'main');
    const { kind } = currentPage();
    // Remove the static front page at once if the lab has opened another page, or has an error to show.
    if (isFront && root.querySelector('header') && (kind !== 'front' || root.querySelector(ALERT)))
      return page.remove();
    if (kind === 'broken' || (shown ?? root).querySelector(ALERT))
      return page.querySelector('[role="status"]')?.replaceChildren(couldNotLoad);
    if (shown === null || !isDrawn(shown) || (isFront && root.querySelector(TOOLS) === null)) return;
    const presses = earlyPresses(page);
    const isBusy = shown.closest(BUSY) ?? shown.querySelector(BUSY) ?? root.querySelector(`[data-sentence]${BUSY}`);
    if (isBusy && presses.length === 0) return;
    observer.disconnect();
    keepReadingPosition(page, root);
    // Skip the lab's layout animations: the static figure already shows the processes at their final positions.
    for (const glide of shown.getAnimations({ subtree: true })) if (!(glide instanceof CSSAnimation)) glide.finish();
    const takesFocus = !isFront || page.contains(document.activeElement);
    page.inert = true;
    if (takesFocus) root.querySelector<HTMLElement>('main[tabindex], [data-heading]')?.focus({ preventScroll: true });
    fadeOut(page, picture, shown);
    replayPresses(presses.map((pressed) => () => counterpartOf(pressed, page, root)));
  };
  const observer = new MutationObserver(check);
  observer.observe(root, { subtree: true, childList: true, attributeFilter: ['aria-busy'] });
  page.addEventListener('click', () => setTimeout(check));
}

/** The buttons and processes that `public/before-paint.js` has marked, in the order in which they were pressed. */
function earlyPresses(page: HTMLElement): readonly HTMLElement[] {
  const pressed = [...page.querySelectorAll<HTMLElement>('[data-pressed]')];
  return pressed.sort((a, b) => Number(a.dataset.pressed) - Number(b.dataset.pressed));
}

function counterpartOf(pressed: HTMLElement, page: HTMLElement, root: HTMLElement): Element | null | undefined {
  const { process } = pressed.dataset;
  if (process !== undefined) return root.querySelector(`[data-figure] [data-key="${CSS.escape(process)}"]`);
  return root.querySelectorAll(`${TOOLS} button`)[[...page.querySelectorAll<HTMLElement>('button')].indexOf(pressed)];
}

/** One press in each frame, because a press on a tool changes what the next one means. */
function replayPresses([first, ...others]: readonly (() => Element | null | undefined)[]): void {
  first?.()?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  if (others.length > 0) afterPaint(() => replayPresses(others));
}

/** Every figure contains text, so one without text has not been drawn yet. */
function isDrawn(shown: Element): boolean {
  return (shown.querySelector('[data-main-stage], [data-testid="figure"]') ?? shown).textContent.trim() !== '';
}

/** Copies the scroll position. In the manual, it is adjusted so that the first visible block does not move. */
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
