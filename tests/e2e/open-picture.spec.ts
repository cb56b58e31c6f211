/** Pictures from `lightcone draw`, dropped on the page. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CLUSTER, expect, open, openFront, test, time } from './lab.ts';

const COMMIT = 'two-phase-commit duration=1s\nname S1 "Café α ⟨1⟩"\n@50ms C1 write x=1';

function draw(scenario: string | Buffer, ...options: string[]): Buffer {
  return execFileSync(process.execPath, ['scripts/lightcone.mjs', 'draw', '-', ...options], { input: scenario });
}

async function drop(page: Page, file: Buffer): Promise<void> {
  const dataTransfer = await page.evaluateHandle((bytes) => {
    const data = new DataTransfer();
    data.items.add(new File([Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))], 'figure'));
    return data;
  }, file.toString('latin1'));
  await page.dispatchEvent('body', 'drop', { dataTransfer });
}

test.slow();

test('a PDF opens as its diagram, and the page saves the same bytes', async ({ page }) => {
  const pdf = draw(COMMIT, '--view=diagram', '--time=down', '--to=80', '--format=pdf');
  await openFront(page);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await drop(page, pdf);
  await expect(page.getByRole('radio', { name: 'Diagram' })).toBeChecked();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Picture' }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'PDF' }).click();
  expect(readFileSync(await (await saving).path()).equals(pdf)).toBe(true);
});

test('a picture opens at its time and in its view, or is said to have no run', async ({ page }) => {
  await open(page, CLUSTER);
  await drop(page, Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'));
  await expect(page.getByText('figure is an SVG image without a run').first()).toBeVisible();
  await drop(page, draw(COMMIT, '--view=timeline', '--at=70', '--format=png'));
  await expect(page.getByRole('radio', { name: 'Timeline' })).toBeChecked();
  await expect.poll(() => time(page)).toBe(0.07);
  await drop(page, draw(readFileSync('src/app/document/catalog/templates/echo.scenario'), '--view=diagram'));
  await expect(page.getByRole('radio', { name: 'Diagram' })).toBeChecked();
  await expect(page).toHaveURL(/custom/);
});
