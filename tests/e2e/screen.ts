/** Pages that paint as seldom as on the laptops the lab is made for: at 60 frames a second two of them leave each other no time. */
import type { Browser, Page } from '@playwright/test';

/** Real ms between two frames. */
const FRAME_MS = 60;

/** A page in a browser that has never seen the lab. */
export async function pageElsewhere(browser: Browser, paintsSeldom = true): Promise<Page> {
  const context = await browser.newContext();
  if (paintsSeldom) await context.addInitScript(paintSeldom, FRAME_MS);
  return context.newPage();
}

/** In the page: a frame comes no sooner than so many ms after the one before. */
function paintSeldom(rest: number): void {
  const atNextFrame = window.requestAnimationFrame.bind(window);
  let waiting = new Map<number, FrameRequestCallback>();
  let asked = 0;
  let last = -rest;
  let awaited = false;
  const paint = (now: number) => {
    const callbacks = waiting;
    waiting = new Map();
    awaited = false;
    last = now;
    for (const callback of callbacks.values()) callback(now);
  };
  window.requestAnimationFrame = (callback) => {
    asked += 1;
    waiting.set(asked, callback);
    if (!awaited) setTimeout(() => atNextFrame(paint), last + rest - performance.now());
    awaited = true;
    return asked;
  };
  window.cancelAnimationFrame = (one) => void waiting.delete(one);
}
