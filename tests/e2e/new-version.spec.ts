/** A new version is put where an open page came from. */
import { type ChildProcess, spawn } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
// Not the `test` of the lab: what is gone stands in the console.
import { expect, type Page } from '@playwright/test';
import { CLUSTER, linkOf } from './links.ts';
import { test } from './warm-tab.ts';

// The service worker would have kept the parts: here the first visit has just begun.
test.use({ serviceWorkers: 'block', isFirstVisit: true });

let folder = '';
let server: ChildProcess;
let address = '';

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lightcone-host-'));
  cpSync('dist', folder, { recursive: true });
  server = spawn('node', ['scripts/serve.mjs', '--port=0', `--folder=${folder}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const said = await new Promise<string>((ready) => server.stdout?.once('data', (text) => ready(String(text))));
  address = /http\S+/.exec(said)?.[0] ?? '';
});

test.afterEach(() => {
  server.kill();
  rmSync(folder, { recursive: true });
});

/** Opens the overlays that the journeys use, so that a deployment cannot remove them. */
async function visit(page: Page): Promise<void> {
  await page.goto(address + linkOf(CLUSTER, 1000).slice(2));
  await expect(page.locator('[data-key="S1"]')).toBeVisible();
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menu').press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByTestId('link').press('Escape');
  await page.locator('[data-key="S1"]').press('Enter');
  await page.getByRole('dialog', { name: 'Controls of S1' }).press('Escape');
}

/** A part that is fetched only when it is asked for. */
async function importLog(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: /^Import a log/ }).click();
}

/** The same lab as another build has it: every part has another name, and the old ones are gone. */
function deploy(): void {
  const assets = join(folder, 'assets');
  const names = readdirSync(assets);
  for (const name of names) renameSync(join(assets, name), join(assets, newName(name)));
  const texts = [...names.map((name) => join('assets', newName(name))), 'index.html', 'sw.js'];
  const old = /[\w.-]+-[\w-]{8}\.(?:js|css|woff2)\b/g;
  for (const file of texts.filter((name) => /\.(js|css|html)$/.test(name))) {
    const text = readFileSync(join(folder, file), 'utf8');
    writeFileSync(
      join(folder, file),
      text.replace(old, (name) => (names.includes(name) ? newName(name) : name)),
    );
  }
}

function newName(name: string): string {
  return name.replace(/\.\w+$/, '2$&');
}

test('an open page that misses a part takes the new version up, with the work, the moment and what was asked for', async ({
  page,
}) => {
  await visit(page);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.locator('[data-key="S2"]').press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Crash' }).click();
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
  deploy();
  const loads: string[] = [];
  page.on('load', () => loads.push(page.url()));
  await importLog(page);
  await expect(page.getByRole('dialog', { name: 'Import a log' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  expect(loads).toHaveLength(1);
});

test('where the new version lacks the part as well, the page says so and does not reload for ever', async ({
  page,
}) => {
  await visit(page);
  deploy();
  for (const name of readdirSync(join(folder, 'assets')).filter((file) => file.startsWith('import-dialog')))
    rmSync(join(folder, 'assets', name));
  const loads: string[] = [];
  page.on('load', () => loads.push(page.url()));
  await importLog(page);
  await expect.poll(() => loads.length).toBe(1);
  const told = page.getByRole('complementary', { name: 'Last change' });
  await expect(told).toContainText('could not be loaded');
  await importLog(page);
  await expect(told).toContainText('could not be loaded');
  expect(loads).toHaveLength(1);
});
