import { readFileSync } from 'node:fs';
import { defineConfig } from '@playwright/test';

/** Written by `scripts/find-browser.mjs`, which has seen it run. */
const browser = JSON.parse(readFileSync('node_modules/.cache/lightcone/browser.json', 'utf8'));
const PORT = Number(process.env.LIGHTCONE_TEST_PORT ?? 4317);

/** Pages live for seconds and have no core to spare: garbage is collected seldom, compiled code is kept, and only the hottest is optimized. */
const SHORT_LIVED = [
  '--single-threaded-gc',
  '--min-semi-space-size=16',
  '--invocation-count-for-maglev=8000',
  '--invocation-count-for-turbofan=60000',
  '--no-maglev-inlining',
  '--no-flush-bytecode',
  '--initial-old-space-size=384',
  '--no-memory-reducer',
];

export default defineConfig({
  testDir: 'tests/e2e',
  testMatch: '*.spec.ts',
  // A journey waits for a fifth of its time: a third one fills two cores.
  workers: 3,
  fullyParallel: true,
  // A second try where the machine was too slow for the first; how many needed one is said at the end.
  retries: 1,
  timeout: 120_000,
  // How fast things are is measured by the benchmark: a full machine may take three times as long.
  expect: { timeout: 15_000 },
  reporter: [['list'], ['json']],
  use: {
    baseURL: `http://localhost:${PORT}/`,
    viewport: { width: 1440, height: 900 },
    // A fourth of the pixels saves an eighth of the time. Journeys that judge pictures ask for all of them.
    deviceScaleFactor: 0.5,
    trace: 'on-first-retry',
    screenshot: 'only-on-failure',
    // Every journey would fetch all of the lab for offline use; `offline.spec.ts` does it for all.
    serviceWorkers: 'block',
    launchOptions: { ...browser, args: [...browser.args, `--js-flags=${SHORT_LIVED.join(' ')}`] },
  },
  webServer: {
    command: `node scripts/serve.mjs --port=${PORT}`,
    url: `http://localhost:${PORT}/`,
    timeout: 300_000,
    reuseExistingServer: false,
  },
});
