// A fault is dragged to and fro. Like a hand, the pointer moves in real time and does not wait for the page.
import { setTimeout as sleep } from 'node:timers/promises';
import { countRedraws } from './browser.mjs';
import { forEachRun } from './page.mjs';

const CLIP = '[data-fault="0"]';
const DRAG_MS = 6000;
/** A common mouse reports 125 times a second. Within its reach, no fault meets an end of its run. */
const POINTER = { everyMs: 8, pxPerMs: 0.3, reachPx: 80 };
/** A clip lags if the pointer was not at its place within this time. Snapping may move it by these pixels. */
const LAG = { ms: 50, px: 5 };

export async function drag(checkout) {
  return {
    ...(await forEachRun(dragging('timeline', '[data-picture]'))(checkout)),
    ...(await forEachRun(dragging('figure', '[data-main-stage]'), 'Figure', ['cards'])(checkout)),
  };
}

/** A page that stalls paints few frames, so the lag is also given as a share of the time. */
export function dragging(name, picture) {
  return async (page) => {
    const { x, y, width, height } = await page.locator(CLIP).boundingBox();
    const grip = { x: x + width / 2, y: y + height / 2 };
    await page.mouse.move(grip.x, grip.y);
    await page.mouse.down();
    await page.locator(CLIP).evaluate(recordFrames);
    let moves;
    const redraws = await countRedraws(page, picture, async () => (moves = await movePointer(page, grip)));
    const all = await page.evaluate(() => window.painted);
    const frames = all.filter(({ at }) => at > moves[0].at && at <= moves.at(-1).at);
    const seen = moves.map(({ at }) => ({ at, by: all.findLast((frame) => frame.at <= at)?.by ?? 0 }));
    const lagging = (places) => (100 * places.filter((place) => lags(place, moves)).length) / places.length;
    return {
      [`${name}: frames in which a held clip lags the pointer, %`]: frames.length > 0 ? lagging(frames) : 100,
      [`${name}: time in which it lags, %`]: lagging(seen),
      [`${name}: frames a second during the drag`]: (frames.length * 1000) / DRAG_MS,
      [`${name}: between redraws of the run, ms`]: DRAG_MS / redraws,
    };
  };
}

function lags({ at, by }, moves) {
  const first = moves.findLastIndex((move) => move.at <= at - LAG.ms);
  return !moves.some((move, index) => index >= first && move.at <= at && Math.abs(move.by - by) <= LAG.px);
}

/** Returns when each move was sent, and how far it is from the grip. */
async function movePointer(page, { x, y }) {
  const { everyMs, pxPerMs, reachPx } = POINTER;
  const session = await page.context().newCDPSession(page);
  const moves = [];
  const sent = [];
  for (let start = Date.now(), at = start; at < start + DRAG_MS; at = Date.now()) {
    const by = Math.abs((((at - start) * pxPerMs + 3 * reachPx) % (4 * reachPx)) - 2 * reachPx) - reachPx;
    moves.push({ at, by });
    sent.push(
      session.send('Input.dispatchMouseEvent', { type: 'mouseMoved', x: x + by, y, button: 'left', buttons: 1 }),
    );
    await sleep(everyMs);
  }
  await Promise.all(sent);
  return moves;
}

/** Runs in the page. Notes when each frame ends, and how far the clip has moved in it. */
function recordFrames(clip) {
  const start = clip.getBoundingClientRect().x;
  window.painted = [];
  let isInFrame = false;
  const endFrame = () => {
    if (isInFrame) window.painted.push({ at: Date.now(), by: clip.getBoundingClientRect().x - start });
    isInFrame = false;
  };
  // On a busy page, the next move or frame comes before any task.
  addEventListener('pointermove', endFrame, true);
  requestAnimationFrame(function beginFrame() {
    endFrame();
    isInFrame = true;
    scheduler.postTask(endFrame, { priority: 'user-blocking' });
    requestAnimationFrame(beginFrame);
  });
}
