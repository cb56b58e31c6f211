// Opens the built lab in Chromium, for the scripts that make the pictures in `docs`.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { chromium } from '@playwright/test';

const PORT = process.env.LIGHTCONE_TEST_PORT ?? 4319;

/** Calls `drive` with a page at `address`. `options` are those of Playwright's `newPage`. */
export async function withPage(address, options, drive) {
  execFileSync('node', ['scripts/find-browser.mjs'], { stdio: 'inherit' });
  await using browser = await chromium.launch(
    JSON.parse(readFileSync('node_modules/.cache/lightcone/browser.json', 'utf8')),
  );
  using server = spawn('node', ['scripts/serve.mjs', `--port=${PORT}`], { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(server.stdout, 'data', { signal: AbortSignal.timeout(180_000) });
  const page = await browser.newPage({
    ...options,
    locale: 'en',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  });
  await page.goto(`http://localhost:${PORT}/${address}`);
  await drive(page);
}

/** Runs in the page. A screenshot has no pointer of its own. */
export function showPointer() {
  const pointer = document.body.appendChild(document.createElement('div'));
  pointer.style.cssText = `position: fixed; z-index: 9999; width: 22px; height: 32px; pointer-events: none;
    background: #111; clip-path: path('M0 0V27L7 21L12 32L17 30L12 19H21Z')`;
  const follow = ({ x, y }) => Object.assign(pointer.style, { left: `${x}px`, top: `${y}px` });
  addEventListener('pointermove', follow, true);
}
