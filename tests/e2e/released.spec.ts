/** What the releases since 09d3abd2 left in a browser shows on today's page. The rest is tested in `tests/released`. */
import { released, releasedPath } from '../released/released.ts';
import { expect, known, test } from './lab.ts';

const file = (name: string) => released(`09d3abd2/${name}`);

/** Fills a storage from a file of the lab's origin, before any code of the lab runs. */
async function restore(page, storage: 'localStorage' | 'sessionStorage', name: string) {
  await page.goto('./before-paint.js');
  await page.evaluate(([where, items]) => void Object.assign(window[where], items), [storage, JSON.parse(file(name))]);
}

test('unfinished answers are in their fields, and a sheet offers both branches', async ({ page }) => {
  const fields = page.getByRole('main').locator('form').locator('input, select');
  const entries = () => fields.evaluateAll((all) => all.map(({ value }) => value));
  await restore(page, 'sessionStorage', 'session-storage.json');
  await page.goto('./#/practice/vector/receive/123456');
  await expect.poll(entries).toEqual(['1 2']);
  await page.goto('./#/practice/consensus/paper-acceptors/162434');
  await expect.poll(entries).toEqual(['2.P1', '2.P1', 'red', '', '', '', '', '', '', '']);
  await page.goto(`./${new URL(file('order-branch.link')).hash}`);
  const branch = page.getByRole('combobox', { name: 'Branch of choice 1' });
  await expect(branch.getByRole('option')).toHaveText(['alt 1/2: in stock', 'alt 2/2: sold out']);
  await expect(branch.getByRole('option', { selected: true })).toHaveText('alt 2/2: sold out');
});

test('a hint still makes S2 the leader of its log', async ({ page }) => {
  await restore(page, 'localStorage', 'local-storage.json');
  await page.goto('./#/log');
  await page.getByRole('button', { name: 'Import a log' }).click();
  await page
    .getByRole('dialog')
    .locator('input[type="file"]')
    .first()
    .setInputFiles(releasedPath('09d3abd2/election.log'));
  await page.getByRole('region', { name: 'Timeline' }).getByText('leader, term 2').click();
  await expect(page.getByRole('listbox').getByRole('option', { selected: true })).toContainText('S2 wears the crown');
});

test('homework on cuts gives no verdict away, and the collected sheets keep their marks', async ({ page }) => {
  await page.goto(`./${released('3f937dae/homework-cuts.link').trim()}`);
  await page.getByRole('textbox').fill('Bo Chen');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main').locator('svg text').getByText('2', { exact: true })).toBeVisible();
  await expect(page.getByText(/consistent cut/)).toHaveCount(0);
  await restore(page, 'localStorage', '../3f937dae/local-storage.json');
  await page.goto('./#/practice/marks');
  await expect(page.getByRole('row', { name: /Ann Lee/ })).toContainText([/0\.5 of 1/, /1 of 1/]);
});

test('two links hide who leads next, and drafts and an earlier attempt are where they were left', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await restore(page, 'localStorage', '../3e5b3e0d/local-storage.json');
  for (const [name, show] of [
    ['ask', 'Show the result'],
    ['hide', 'Skip to the result'],
  ]) {
    await page.goto(`./${released(`3e5b3e0d/${name}.link`).trim()}`);
    await known(page);
    await expect(page.locator('body')).not.toContainText('leader of term 2');
    await button(show).click();
    await expect(page.locator('body')).toContainText(/S3[^.]* leader of term 2/);
  }
  const openDraft = async (name: RegExp) => {
    await page.goto('./#/yours');
    await page.getByRole('region', { name: 'Unfinished' }).getByRole('link', { name }).click();
  };
  const values = () => page.locator('input, textarea').evaluateAll((all) => all.map(({ value }) => value));
  await openDraft(/^Code/);
  await expect(page.getByRole('textbox', { name: 'Code' })).toContainText('const one = ;');
  await openDraft(/^Rule/);
  await expect.poll(values).toContain('lastIndex >=');
  await openDraft(/^Scenario text/);
  await expect.poll(values).toContain('raft\n@1s explode');
  await openDraft(/^Grading an exercise/);
  await expect(page.getByRole('main')).toContainText('two leaders at once');
  await openDraft(/^Answer/);
  await button('Continue as Student B').click();
  await expect.poll(values).toContain('1 2');
  await page.goto('./#/practice/marks');
  await expect(page.getByRole('row', { name: /Student A/ })).toContainText('1 of 4');
  await page.goto('./#/lesson/two-phase-commit/all-or-nothing');
  await button('Start the lesson again').click();
  await expect(button(/^Open attempt 1/)).toBeVisible();
});

const { entries, runs } = JSON.parse(file('page-edits.json'));

for (const { page: route, address, state } of entries)
  test(`the history entry of an edit on ${route} returns to that page, with the edit`, async ({ page }) => {
    const { hash } = new URL(address);
    await page.goto(`./${route}`);
    const heading = page.getByRole('heading', { level: 1 });
    const title = await heading.textContent();
    await page.goto('./before-paint.js');
    await page.evaluate(restoreDatabase, { ...JSON.parse(released('5032943b/database.json')), records: runs });
    await page.evaluate((entry) => history.replaceState(entry.state, '', `./${entry.hash}`), { state, hash });
    await page.reload();
    await expect(page.getByRole('button', { name: /^(Start over|Undo my changes)$/ })).toBeVisible();
    await expect(heading).toHaveText(title);
    await expect(page.locator('[data-key][aria-label*="crashed"]')).toHaveCount(1);
    expect(new URL(page.url()).hash).toBe(hash);
  });

/** In the page. The database's layout has not changed since 5032943b. */
function restoreDatabase({ name, version, store, keyPath, indexes, records }) {
  return new Promise<void>((done, fail) => {
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => {
      const runs = request.result.createObjectStore(store, { keyPath });
      for (const [index, path] of indexes) runs.createIndex(index, path);
      for (const record of records) runs.put(record);
    };
    request.onsuccess = () => done(request.result.close());
    request.onerror = () => fail(request.error);
  });
}
