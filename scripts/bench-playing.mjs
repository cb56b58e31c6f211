// How quickly the page answers while the first run plays on a slow machine: what opens, keys, frames, commits of React.

const SLOWDOWN = 4;
const LONGEST_MS = 8000;
const WATCHED_MS = 4000;

/** What a person can open, by the button or the key that opens it, and what then stands on the page. */
const PARTS = [
  ['Share', { button: 'Share' }, '[data-testid="link"]'],
  ['search', 'button[aria-label^="Search scenarios"]', '[cmdk-input]'],
  ['all keys', 'button[aria-label="All keys"]', '[role="dialog"]'],
  ['the search for a failure', { tab: 'Claims', button: 'Find a failure…' }, '[role="dialog"]'],
  ['the panel of a process', { stage: 'S1' }, '[role="dialog"]'],
  ['the system model', 'button[aria-label^="System model"]', '[role="menu"],[role="dialog"]'],
  ['the events', { tab: 'Events' }, '[role="tabpanel"] [role="listbox"]'],
  ['the logs', { tab: 'Logs' }, '#figure :is([role="grid"], [data-testid="no-logs"])'],
  ['the scenario', { tab: 'Scenario' }, '[role="tabpanel"] textarea'],
  ['the statechart', { tab: 'Statechart' }, '[aria-label^="Statechart of"]'],
  ['the history', { tab: 'History' }, '#figure :is([data-verdict], p[class*="hint"])'],
  ['the tools', { button: 'Tools' }, '[role="menu"]'],
  ['the presenter', { button: 'Present' }, '[data-enlarged] [data-key="S1"]'],
  ['Compare', { button: 'Compare' }, '[aria-label^="Stage of the second"] [data-key="S1"]'],
];

/** Two clients for a minute: it is still being computed while it plays. */
const BUSY =
  '#v1/raft_clients=2_duration=60s;network_loss=1%25;@100ms..60s_every=50ms_C1_write_x;@125ms..60s_every=50ms_C2_read_x;@30s..31s_crash_S1~t=5000';

export function whileBusy(browser, home, say) {
  return whilePlaying(browser, home + BUSY, (what, ...rest) => say(`a busy run: ${what}`, ...rest));
}

export async function whilePlaying(browser, home, say) {
  for (const [what, by, until] of PARTS) {
    const page = await playing(browser, home);
    const ms = await page.evaluate(pressAndWait, [by, until, LONGEST_MS]);
    say(`opening ${what} while playing at 1/${SLOWDOWN} of the speed, ms`, ms ?? `> ${LONGEST_MS}`, '≤ 1000');
    await page.close();
  }
  const page = await playing(browser, home);
  const keys = await answered(page);
  say(
    `a key answered while playing at 1/${SLOWDOWN} of the speed, ms (median)`,
    keys[Math.floor(keys.length / 2)],
    '≤ 100',
  );
  say('the same, slowest', keys.at(-1), '');
  const { frames, commits } = await watched(page);
  say(`frames a second while playing at 1/${SLOWDOWN} of the speed`, frames, '≥ 30');
  say('commits of React a second meanwhile', commits, '≤ 50: twelve steps, each card in its turn');
  await page.close();
}

/** The newcomer's page, playing, on a machine that is slower than this one. */
async function playing(browser, home) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.addInitScript(() => {
    window.commits = 0;
    const nothing = () => {};
    // React reports to its developer tools, in the built page too.
    window.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
      supportsFiber: true,
      inject: () => 1,
      onCommitFiberRoot: () => (window.commits += 1),
      onCommitFiberUnmount: nothing,
      onPostCommitFiberRoot: nothing,
    };
  });
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  await page.goto(home);
  // A link stands still until it is asked to play.
  if (home.includes('#')) await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await page.waitForTimeout(1500);
  return page;
}

/** In the page: ms from the press to the frame that shows what was asked for; null: it never came. */
async function pressAndWait([by, until, longest]) {
  const named = (role, name) =>
    [...document.querySelectorAll(`[role="${role}"],${role}`)].find((one) => one.textContent.trim() === name);
  const press = (target) => {
    if (target.stage === undefined) return (target.click ?? (() => {})).call(target);
  };
  if (by.tab !== undefined && by.button !== undefined) {
    named('tab', by.tab).click();
    await new Promise((done) => setTimeout(done, 1500));
  }
  const start = performance.now();
  if (typeof by === 'string') press(document.querySelector(by));
  else if (by.button !== undefined) press(named('button', by.button));
  else if (by.tab !== undefined) press(named('tab', by.tab));
  else {
    const item = document.querySelector(`[data-key="${by.stage}"]`);
    item.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 0 }));
  }
  while (performance.now() - start < longest) {
    if (document.querySelector(until) !== null) {
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      return Math.round(performance.now() - start);
    }
    await new Promise((done) => setTimeout(done, 4));
  }
  return null;
}

/** Times from keys to the next picture as the browser measures them, ms, shortest first. */
async function answered(page) {
  await page.evaluate(() => {
    window.keys = [];
    new PerformanceObserver((list) => {
      for (const { name, duration } of list.getEntries()) if (name === 'keydown') window.keys.push(duration);
    }).observe({ type: 'event', durationThreshold: 16 });
  });
  for (const key of ['w', 's', 'a', 'd', '+', '-', 'w', 's', 'a', 'd', '+', '-']) {
    await page.keyboard.press(key);
    await page.waitForTimeout(250);
  }
  return (await page.evaluate(() => window.keys)).sort((a, b) => a - b);
}

async function watched(page) {
  return page.evaluate(async (ms) => {
    let frames = 0;
    const before = window.commits;
    const start = performance.now();
    while (performance.now() - start < ms) {
      await new Promise((done) => requestAnimationFrame(done));
      frames += 1;
    }
    const seconds = (performance.now() - start) / 1000;
    return { frames: Math.round(frames / seconds), commits: Math.round((window.commits - before) / seconds) };
  }, WATCHED_MS);
}
