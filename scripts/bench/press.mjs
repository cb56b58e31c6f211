// What one feels of a press: the time until it is painted, and the longest stall after it.
import { median, newPage, slowDown, untilPainted } from './browser.mjs';

const LINKS = { 'front page': '', topic: '#/topic/chain' };
/** The fault's row in the history. A checkout without a history has an effect instead. */
const ROW = ':is([role="log"] [data-kind="fault"], [data-testid="effect"])';
const AFTERMATH_MS = 2500;

export async function press({ browser, address }) {
  const figures = {};
  for (const [name, link] of Object.entries(LINKS)) {
    const page = await newPage(browser);
    // Slow from the start: a page that has first played at full speed has compiled and computed what a first edit needs.
    await slowDown(page);
    await page.goto(address + link);
    await page.locator('[data-moment]').first().waitFor();
    for (const [what, ms] of Object.entries(await timed(page, 1, 'Crash'))) figures[`${name}: ${what}, ms`] = ms;
    await page.close();
  }
  return { ...figures, ...(await sixtyEdits(browser, address)) };
}

/** Three servers are crashed and restarted in turn, two moments apart. Each figure is the median of three edits. */
async function sixtyEdits(browser, address) {
  const page = await newPage(browser);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  const processorTime = async () =>
    (await cdp.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value * 1000;
  await page.goto(`${address}#v1/raft_duration=10s~t=300`);
  const costs = [];
  for (let edit = 0; edit < 61; edit += 1) {
    const click = await aim(page, (edit >> 1) % 3, edit % 2 === 0 ? 'Crash' : 'Restart');
    const isTimed = Math.abs(edit - 5) <= 1 || edit >= 58;
    if (isTimed) await page.waitForTimeout(500);
    const before = await processorTime();
    await click();
    await page.waitForTimeout(isTimed ? AFTERMATH_MS : 0);
    if (isTimed) costs.push((await processorTime()) - before);
    await page.keyboard.press('Escape');
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press('.');
  }
  await page.close();
  return {
    'processor time of the sixth edit at full speed, ms': median(costs.slice(0, 3)),
    'processor time of the sixtieth edit at full speed, ms': median(costs.slice(3)),
  };
}

/** Opens the menu of a server, and returns the click on one of its actions. */
async function aim(page, server, action) {
  await page.locator('[data-main-stage] [data-process^="S"]').nth(server).click({ force: true });
  const { x, y } = await page.getByRole('dialog').getByRole('button', { name: action, exact: true }).boundingBox();
  return () => page.mouse.click(x + 9, y + 9);
}

async function timed(page, server, action) {
  const click = await aim(page, server, action);
  await page.waitForTimeout(1000);
  await page.evaluate(watchStalls);
  let painted;
  const row = await untilPainted(page, 'pointerup', ROW, async () => {
    painted = await untilPainted(page, 'pointerup', '[data-process][aria-label*="crashed"]', click);
  });
  await page.waitForTimeout(AFTERMATH_MS);
  return {
    'from a crash until it is painted': painted,
    'until its row': row,
    'longest stall after it': await page.evaluate((since) => window.longestStall(since), painted),
  };
}

/** Runs in the page. A stall is the time between two frames. */
function watchStalls() {
  const frames = [];
  let pressedAt;
  addEventListener('pointerup', ({ timeStamp }) => (pressedAt = timeStamp), { capture: true, once: true });
  const note = () => {
    frames.push(performance.now());
    requestAnimationFrame(note);
  };
  note();
  window.longestStall = (since) =>
    Math.max(...frames.map((at, index) => at - Math.max(frames[index - 1] ?? at, pressedAt + since)));
}
