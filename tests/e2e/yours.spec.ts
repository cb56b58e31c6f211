/** Every run that was edited is kept. These journeys edit a page that plays and never pause it. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, expectClean, inspect, linkOf, more, onStage, openFront, showPane, test } from './lab.ts';

/** A fault at the playhead, by the keyboard as everybody can. */
async function crash(page: Page, process: string): Promise<void> {
  const faults = page.locator('[data-fault]');
  const before = await faults.count();
  await onStage(page, process).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Crash', exact: true }).click();
  await page.keyboard.press('Escape');
  await expect(faults).toHaveCount(before + 1);
  // The run plays, so there may be a leader by now, and then the crash is stored by role.
  if (!/\(|after/.test(await faults.last().getAttribute('aria-label'))) return;
  await faults.last().press('Enter');
  await more(page);
  const line = page.getByRole('dialog').getByRole('textbox');
  await line.fill((await line.inputValue()).replace(/(.* crash )\w+/, `$1${process}`));
  await line.press('Enter');
  await page.keyboard.press('Escape');
}

/** The browser's own copy of the runs, newest first. */
async function keptTexts(page: Page): Promise<string[]> {
  return page.evaluate(
    () =>
      new Promise<string[]>((resolve, reject) => {
        const request = indexedDB.open('lightcone');
        // Not there yet: to make it is the page's part.
        request.onupgradeneeded = () => request.transaction?.abort();
        request.onerror = () => (request.error?.name === 'AbortError' ? resolve([]) : reject(request.error));
        request.onsuccess = () => {
          const all = request.result.transaction('runs').objectStore('runs').index('edited').getAll();
          all.onsuccess = () => {
            request.result.close();
            resolve(all.result.reverse().map(({ text }) => text));
          };
        };
      }),
  );
}

async function downloaded(page: Page, button: string): Promise<string> {
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: button }).first().click();
  return readFileSync(await (await saved).path(), 'utf8');
}

/** In one piece: `fill` has the browser lay out the field anew for each line. */
function paste(page: Page, text: string): Promise<void> {
  return page.getByLabel('Scenario as text').evaluate((field: HTMLTextAreaElement, pasted) => {
    field.focus();
    field.setRangeText(pasted, 0, field.value.length);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }, text);
}

async function writeText(page: Page, text: string): Promise<void> {
  await inspect(page, 'Scenario');
  await paste(page, text);
  await page.getByRole('button', { name: 'Apply' }).click();
}

test('a scenario that no link can hold is there after a reload, and can be edited on', async ({ page }) => {
  await page.goto('./#/workbench');
  const lines = Array.from({ length: 600 }, (_, index) => `@50ms C1 write key${index}=value${index}`);
  await writeText(page, ['raft seed=5 duration=100ms', ...lines].join('\n'));
  await expect.poll(() => page.evaluate(() => location.hash)).toMatch(/^#\/yours\/\w+$/);
  await page.reload();
  await inspect(page, 'Scenario');
  const field = page.getByLabel('Scenario as text');
  await field.press('Control+End');
  await expect(field).toContainText(/key599=value599$/);
  await expect(field).not.toContainText('key300=');
  await page.keyboard.insertText('\n@1ms crash S');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('alert')).toContainText('line 602');
  await expectClean(page, 'section[aria-label="Inspector"]');
  await page.keyboard.type('2');
  await field.blur();
  await expect(page.locator('[data-fault]')).toHaveCount(1);
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await expect(field).toContainText(/key599=value599$/);
});

test('a text is discarded; hundreds of faults all come onto the track, and their text keeps the focus', async ({
  page,
}) => {
  // Clips within a few pixels of each other are drawn as one, so these need a wide, even axis.
  await page.setViewportSize({ width: 2400, height: 900 });
  await page.goto(linkOf(['raft duration=300ms'], 0));
  await showPane(page, 'Timeline');
  const lines = Array.from({ length: 210 }, (_, index) => `@${index}ms..${index + 1}ms pause S1`);
  await inspect(page, 'Scenario');
  await paste(page, 'raft seed=9 duration=300ms');
  await page.getByRole('button', { name: 'Discard' }).click({ delay: 50 });
  await expect(page.getByLabel('Scenario as text')).toHaveValue('raft duration=300ms');
  await paste(page, ['raft duration=300ms', ...lines].join('\n'));
  await page.keyboard.press('Control+Enter');
  await expect(page.locator('[data-fault]')).toHaveCount(210);
  await expect(page.locator('[contenteditable]')).toBeFocused();
});

test('what is pressed while a long text is read is done to the run of that text', async ({ page }) => {
  await page.goto('./#/workbench');
  await inspect(page, 'Scenario');
  const rows = Array.from({ length: 1500 }, (_, row) => `@${row}ms C1 write long`);
  await page.getByLabel('Scenario as text').evaluate(
    async (field: HTMLTextAreaElement, text) => {
      field.focus();
      field.setRangeText(text, 0, field.value.length);
      field.dispatchEvent(new Event('input', { bubbles: true }));
      const isDraft = () => [...document.querySelectorAll('button')].some((one) => one.textContent === 'Discard');
      while (!isDraft()) await new Promise(requestAnimationFrame);
      field.blur();
      setTimeout(() => document.querySelector<HTMLElement>('[title^="Another random seed"]')?.click());
    },
    ['raft seed=7 duration=2s', ...rows].join('\n'),
  );
  await expect.poll(() => keptTexts(page)).toEqual([expect.stringMatching(/^raft (?!.*seed=7 )[\s\S]*write long/)]);
});

test('opening something else never replaces what was edited', async ({ page, context }) => {
  await page.goto('./#/workbench');
  await crash(page, 'S2');
  await expect.poll(() => keptTexts(page)).toEqual([expect.stringContaining('crash S2')]);
  const other = await context.newPage();
  await other.goto('./#/gallery');
  await other.getByRole('button', { name: 'Back to the workbench' }).click();
  await expect(other.locator('[data-fault]')).toHaveCount(1);
  await crash(other, 'S3');
  await other.goto('./#v1/raft;@1s_explode_S1');
  await other.getByRole('button', { name: 'Back to my run' }).click();
  await expect(other.locator('[data-fault]')).toHaveCount(2);
  await crash(other, 'S4');
  // The first tab still has its run open: the other one has made its own of it.
  await expect.poll(async () => (await keptTexts(page)).length).toBe(2);
  await crash(page, 'S5');
  await expect
    .poll(() => keptTexts(page))
    .toEqual([
      expect.stringMatching(/crash S2[\s\S]*crash S5/),
      expect.stringMatching(/crash S2[\s\S]*crash S3[\s\S]*crash S4/),
    ]);
});

test('a reload while the edit is on its way to the disk keeps it', async ({ page, context }) => {
  await page.goto('./#/workbench');
  await crash(page, 'S2');
  await expect.poll(() => keptTexts(page)).toHaveLength(1);
  const busy = await context.newPage();
  await busy.goto('./#/gallery');
  await busy.evaluate(occupyDatabase);
  await crash(page, 'S3');
  await page.reload();
  await busy.close();
  await expect(page.locator('[data-fault]')).toHaveCount(2);
  await openFront(page);
  await page.getByRole('link', { name: /^Continue your work/ }).click();
  await expect(page.locator('[data-fault]')).toHaveCount(2);
  await expect.poll(() => keptTexts(page)).toEqual([expect.stringMatching(/crash S2[\s\S]*crash S3/)]);

  // On a slow line the old page lives on for a while, and writes its address once more.
  await crash(page, 'S4');
  await expect(page).toHaveURL(/crash_S4/);
  await page.route('./', (route) => void setTimeout(() => route.fallback(), 1000), { times: 1 });
  const loaded = page.waitForEvent('load');
  await page
    .getByRole('button', { name: /^Undo/ })
    .first()
    .evaluate((undo: HTMLElement) => {
      undo.click();
      location.reload();
    });
  await loaded;
  await expect(page.locator('[data-fault]')).toHaveCount(2);
});

/** Others wait for the database as long as this tab is open. */
async function occupyDatabase(): Promise<void> {
  const database = await new Promise<IDBDatabase>((done) => {
    const request = indexedDB.open('lightcone');
    request.onsuccess = () => done(request.result);
  });
  const runs = database.transaction('runs', 'readwrite').objectStore('runs');
  await new Promise<void>((done) => {
    const again = () => {
      runs.count().onsuccess = again;
      done();
    };
    runs.count().onsuccess = again;
  });
}

test('a browser that stores nothing is told of once, and the lab works on', async ({ page }) => {
  await page.addInitScript(() => {
    IDBFactory.prototype.open = () => {
      throw new DOMException('denied', 'SecurityError');
    };
  });
  await page.goto('./#/workbench');
  await crash(page, 'S2');
  const alert = page.getByRole('alert').filter({ hasText: 'your latest work may be lost' });
  await expect(alert).toContainText('not available');
  expect(await downloaded(page, 'Save all to a file')).toContain('crash S2');
  await page.getByRole('complementary', { name: 'Storage' }).getByRole('button', { name: 'Close' }).click();
  await crash(page, 'S3');
  await expect(page.locator('[data-fault]')).toHaveCount(2);
  await expect(alert).toHaveCount(0);
});

test('full storage is told of, and no more when there is room again', async ({ page }) => {
  await page.goto('./#/workbench');
  await page.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = () => {
      IDBObjectStore.prototype.put = put;
      throw new DOMException('no room', 'QuotaExceededError');
    };
  });
  await crash(page, 'S2');
  const alert = page.getByRole('alert').filter({ hasText: 'storage is full' });
  await expect(alert).toBeVisible();
  await crash(page, 'S3');
  await expect(alert).toHaveCount(0);
  await expect.poll(() => keptTexts(page)).toEqual([expect.stringMatching(/crash S2[\s\S]*crash S3/)]);
});

test('a run is renamed, deleted, brought back, exported, imported and opened, by the keyboard too', async ({
  page,
}) => {
  await page.goto('./#/workbench');
  await crash(page, 'S2');
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('your runs');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Your runs' })).toBeVisible();
  await page.getByRole('button', { name: /^Rename/ }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.type('My first crash');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Rename My first crash' })).toBeFocused();
  await expectClean(page, 'html');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export all' }).click();
  const file = await (await saved).path();
  await page.getByRole('button', { name: 'Delete My first crash' }).click();
  await expect(page.getByRole('status')).toContainText('Deleted: My first crash');
  await page.getByRole('status').getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('link', { name: 'Open My first crash' })).toBeVisible();
  await page.getByRole('button', { name: 'Delete My first crash' }).click();
  await expect(page.getByText('No runs yet')).toBeVisible();
  await page.getByLabel('Files with runs').setInputFiles([
    { name: 'runs.json', mimeType: 'application/json', buffer: readFileSync(file) },
    { name: 'mine.scenario', mimeType: 'text/plain', buffer: Buffer.from('raft seed=9\ntitle "From a file"') },
    { name: 'bad.scenario', mimeType: 'text/plain', buffer: Buffer.from('raft\n@1s explode S1') },
  ]);
  await expect(page.getByRole('status')).toContainText(/2 runs imported. bad.scenario is not a scenario: line 2/);
  await expect(page.getByRole('link', { name: 'Open From a file' })).toBeVisible();
  await page.getByRole('link', { name: 'Open My first crash' }).click();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue('My first crash');
  await expect(page.locator('[data-fault]')).toHaveCount(1);
});

test('a long list is searched, and its export has what another tab has saved since', async ({ page, context }) => {
  await page.goto('./#/yours');
  const run = { version: 1, at: 0, revision: 1 };
  const runs = Array.from({ length: 1100 }, (_, edited) => ({
    ...run,
    id: `r${edited}`,
    title: `Run ${edited}.`,
    text: `lamport seed=${edited} duration=100ms`,
    edited,
  }));
  runs[0].text += '\ntitle "The oldest"';
  const buffer = Buffer.from(JSON.stringify({ format: 'lightcone-runs', version: 1, runs }));
  await page.getByLabel('Files with runs').setInputFiles({ name: 'all.json', mimeType: 'application/json', buffer });
  await expect(page.getByRole('status')).toContainText('1100 runs imported.');
  await page.getByRole('button', { name: 'Show more' }).click();
  await expect(page.getByText('120 of 1100 shown')).toBeVisible();
  const other = await context.newPage();
  await other.goto(linkOf(['raft seed=500']));
  await crash(other, 'S3');
  await expect.poll(async () => (await keptTexts(other))[0]).toContain('crash S3');
  await other.close();
  expect(JSON.parse(await downloaded(page, 'Export all')).runs).toHaveLength(1101);
  await page.getByRole('searchbox', { name: 'Find a run' }).fill('oldest');
  await expect(page.getByRole('link', { name: /^Open / })).toHaveText(/The oldest/);
});

test('work that an earlier version kept as a link moves along, even where the link cannot be opened', async ({
  page,
}) => {
  await page.goto('./#/gallery');
  await page.evaluate(() => {
    localStorage.setItem('lightcone.draft', '#v1/raft_seed=7;title_%22Yesterday%22~t=1500');
    localStorage.setItem('lightcone.draft.earlier', '#v1/raft;title_%22Long_ago%22;@1s_explode_S1');
  });
  await openFront(page);
  await page.getByRole('link', { name: 'Continue your work: Yesterday' }).click();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue('Yesterday');
  await page.goto('./#/yours');
  await page.getByRole('link', { name: 'Open Long ago' }).click();
  await expect(page.getByRole('heading', { name: 'This run cannot be opened' })).toBeVisible();
  await expect(page.getByRole('textbox')).toHaveValue(/explode S1/);
});

test('a database that cannot be read is not called empty', async ({ page }) => {
  await page.goto('./#/history');
  // A later version of the lab has left one that this version cannot open.
  await page.evaluate(
    () =>
      new Promise((done) => {
        const request = indexedDB.open('lightcone', 99);
        request.onsuccess = () => done(request.result.close());
      }),
  );
  await page.goto('./#/yours');
  await expect(page.getByRole('alert')).toContainText('cannot be read');
  await expect(page.getByText('No runs yet')).toBeHidden();
  await page.evaluate(() => void indexedDB.deleteDatabase('lightcone'));
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByText('No runs yet')).toBeVisible();
});

test('an edited gallery run is not saved or exported under its old title', async ({ page }) => {
  const title = 'Edited from: R + W is too small';
  await page.goto('./#/quorum/too-small');
  await page.getByRole('group', { name: 'Settings' }).getByRole('slider').last().press('ArrowRight');
  await expect.poll(() => keptTexts(page)).toEqual([expect.stringContaining('title "R + W is too small"')]);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'More' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Scenario as text: save' }).click();
  expect((await download).suggestedFilename()).toBe('edited-from-r-w-is-too-small-scenario.txt');
  await openFront(page);
  await expect(page.getByRole('link', { name: `Continue your work: ${title}` })).toBeVisible();
  await page.goto('./#/yours');
  const card = page.getByRole('listitem').filter({ has: page.getByRole('link', { name: `Open ${title}` }) });
  await expect(card).toContainText('W=3');
  await expectClean(page, 'html');
  // Leaving the name as it is must not write it into the scenario.
  await card.getByRole('button', { name: /^Rename/ }).click();
  await page.keyboard.press('Enter');
  await card.getByRole('link').click();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue(title);
  expect(await keptTexts(page)).toEqual([expect.stringContaining('title "R + W is too small"')]);
});
