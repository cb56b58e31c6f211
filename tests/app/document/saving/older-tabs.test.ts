/** The database of runs while a tab of a release that used its version 1 is open. */
import { openDB } from 'idb';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';
import { goTo } from '../../../support/fake-tab.ts';

beforeEach(startBrowser);
afterEach(closeBrowser);

const RUNS = Array.from({ length: 150 }, (_, index) => ({
  id: `run${index}`,
  title: `Run ${index}`,
  text: `lamport seed=${index}`,
  version: 1,
  at: 0,
  edited: index,
  revision: 1,
}));

async function oldTab() {
  const database = await openDB('lightcone', 1, {
    upgrade: (fresh) => void fresh.createObjectStore('runs', { keyPath: 'id' }).createIndex('edited', 'edited'),
  });
  for (const run of RUNS) await database.put('runs', run);
  return database;
}

function newPage() {
  const tab = newTab();
  goTo(tab, '#v1/lamport_seed=7');
  return load(tab);
}

it('keeps all runs of version 1, and locks the old tab out', async () => {
  const old = await oldTab();
  old.addEventListener('versionchange', () => old.close());
  expect(await (await newPage()).saved()).toEqual(RUNS.toReversed());
  await expect(openDB('lightcone', 1)).rejects.toMatchObject({ name: 'VersionError' });
});

it('warns while a frozen old tab blocks it, and saves the edits once that tab is closed', async () => {
  const old = await oldTab();
  const page = await newPage();
  const { notSaved, unsavedKeys } = await import('../../../../src/app/base/browser/storage.ts');
  await page.edit('First');
  await page.edit('Second');
  expect(notSaved.getState().reason).toBe('blocked');
  old.close();
  await vi.waitFor(() => expect(notSaved.getState().reason).toBeUndefined());
  expect(unsavedKeys()).toEqual([]);
  expect(await page.kept()).toEqual(['Second', ...RUNS.map(({ title }) => title).toReversed()]);
});
