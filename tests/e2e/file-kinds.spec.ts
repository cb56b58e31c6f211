import type { Page } from '@playwright/test';
import { CLUSTER, expect, expectClean, open, test } from './lab.ts';

const LOG = ['S1 became leader', 'S2 votes for S1', 'S1 greets se\xf1or', 'S2 is at http://localhost/ui/#/nodes/two']
  .map((line, second) => `10:00:0${second} ${line}\n`)
  .join('');

test('a dropped file opens as what it is, and the page names its first line that is not UTF-8', async ({ page }) => {
  const note = page.getByText(/is not UTF-8/);
  await open(page, CLUSTER);
  await drop(page, 'orders.ipynb', '{"cells": [], "nbformat": 4}');
  await expect(page.getByRole('complementary').getByText('orders.ipynb is a Jupyter notebook')).toBeVisible();

  await drop(page, 'README.md', 'See https://example.org/#/a/b\n\n```mermaid\nsequenceDiagram\nA->>B: se\xf1al\n```');
  await expect(page).toHaveURL(/se%EF%BF%BDal/);
  await expect(note).toHaveText(/^Warning: Line 5 of README.md .* Save the file as UTF-8[^:]*$/);
  await expectClean(page);

  await drop(page, 'server', `${'\0'.repeat(999)}${LOG}`);
  await expect(page).toHaveURL(/#\/log$/);
  await expect(page.getByText(/greets se\ufffdor/).first()).toBeAttached();
  await expect(note).toHaveText(/^Warning: Line 3 of server [^:]*$/);

  await drop(page, 'history.edn', '{:process 0, :type :invoke, :f :write, :value "\xe9"}\n');
  await expect(note).toHaveText(/^Warning: Line 1 of history.edn [^:]*$/);
  await drop(page, 'run.scenario', 'raft\0 seed=3');
  await expect(page).toHaveURL(/raft_seed=3/);
  await expect(note).toHaveCount(0);
});

/** Each character of `content` is one byte. */
async function drop(page: Page, name: string, content: string): Promise<void> {
  await page.evaluate(
    ([name, content]) => {
      const data = new DataTransfer();
      data.items.add(new File([Uint8Array.from(content, (character) => character.charCodeAt(0))], name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
    },
    [name, content],
  );
}
