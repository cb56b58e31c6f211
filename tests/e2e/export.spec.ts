/** Take it away: files that hold what they say, in a real browser. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { strFromU8, unzipSync, unzlibSync } from 'fflate';
import { CLUSTER, expect, expectClean, hash, known, linkOf, open, test } from './lab.ts';

async function saved(page: Page, name: string): Promise<{ readonly file: string; readonly bytes: Buffer }> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name, exact: true }).click(),
  ]);
  return { file: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

test('data can be saved; too many messages for a sequence diagram are a sentence, not a file', async ({ page }) => {
  await open(page, [...CLUSTER, '@1.9s..2.1s cut S1-S2'], 2000);
  const digest = await hash(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'More' }).click();
  await expect(page.getByText('Trace as JSON')).toBeVisible();
  await expectClean(page, '[role="dialog"]');
  const trace = JSON.parse((await saved(page, 'Trace as JSON: save')).bytes.toString()) as { hash: string };
  expect(digest).toContain(trace.hash);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: 'Trace as JSON: copy' }).click();
  await expect
    .poll(() => page.evaluate(async () => (await navigator.clipboard.readText()).slice(-40)))
    .toContain(trace.hash);
  const text = await saved(page, 'Scenario as text: save');
  expect(text.bytes.toString()).toContain('@1.9s..2.1s cut S1-S2');

  await page.keyboard.press('Escape');
  await page.keyboard.press('f');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'More' }).click();
  await page.getByRole('button', { name: 'Messages in view as Mermaid sequence diagram: save' }).click();
  await expect(page.getByRole('alert')).toContainText('zoom in until fewer are');
});

const CLOCKS = [
  'vector processes=P,Q,R duration=600ms',
  'title "My [own] <b>clocks (1"',
  'set chatter=false',
  '@100ms trigger P timer=toR:300ms',
  '@250ms trigger Q timer=local',
];

async function shareDiagram(page: Page, lines: readonly string[]): Promise<void> {
  await page.goto(`${linkOf(lines, 250)}&view=diagram`);
  await known(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('combobox', { name: 'Picture' })).toHaveValue('diagram');
}

test('the page and the command give the same diagram and timeline', async ({ page }) => {
  test.slow();
  await shareDiagram(page, CLOCKS);
  for (const [view, button, format] of [
    ['diagram', 'SVG', 'svg'],
    ['diagram', 'TikZ', 'tex'],
    ['timeline', 'SVG', 'svg'],
  ]) {
    await page.getByRole('combobox', { name: 'Picture' }).selectOption(view);
    const command = ['scripts/lightcone.mjs', 'draw', page.url(), '--view', view, '--format', format];
    expect((await saved(page, button)).bytes.toString()).toBe(execFileSync(process.execPath, command).toString());
  }
});

test('a scene is saved with its idle client, under its title in any script', async ({ page }) => {
  await page.goto(linkOf(['raft duration=2s', 'title "选举"', '@1s C1 write x=1'], 160));
  await known(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Picture' }).click();
  const { file, bytes } = await saved(page, 'SVG');
  expect([file, bytes.includes('>C1<')]).toEqual(['选举-scene.svg', true]);
});

test('a picture is light, is copied in one press, and can do without its sentence and band', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#/raft/forget-vote~t=400');
  await known(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Picture' }).click();
  await page.getByRole('button', { name: 'Copy image' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await page.evaluate(async () => (await navigator.clipboard.read())[0].types)).toEqual(['image/png']);
  await expectClean(page, '[role="dialog"]');
  const told = (await saved(page, 'SVG')).bytes.toString();
  expect(told).toMatch(/<desc>.*>S1<.*Rule left out/s);
  expect(told).not.toContain('#161a21');
  const stage = await page.locator('[data-main-stage="true"]').evaluate((figure) => figure.clientHeight);
  for (const name of ['Sentence', 'Changed rules', 'Dark background'])
    await page.getByRole('checkbox', { name }).click();
  const bare = (await saved(page, 'SVG')).bytes.toString();
  expect(bare).toContain(`height="${16 + stage + 16}"`);
  expect(bare).toMatch(/<title>(.*)<\/title>\n<desc>\1<.*#161a21/s);
  expect(bare).not.toContain('Rule left out');
  await page.getByRole('combobox', { name: 'Picture' }).selectOption('timeline');
  expect((await saved(page, 'PNG')).bytes.readUInt32BE(16)).toBe(2 * (16 + 1280 + 16));
});

test('a blank exercise leads to its answer only if that is ticked', async ({ page }) => {
  await shareDiagram(page, [...CLOCKS, 'mark diagram at=start text="blank"']);
  for (const name of ['PNG', 'PDF', 'TikZ', 'Markdown'])
    expect((await saved(page, name)).bytes.includes('lightcone-run')).toBe(false);
  const markdown = page.getByRole('textbox', { name: 'Markdown' });
  await expect(markdown).toHaveValue(String.raw`![My \[own\] \<b\>clocks (1](my-own-b-clocks-1-blank.svg)`);
  const hasLink = async (name: string) =>
    Object.values(unzipSync((await saved(page, name)).bytes)).some((part) => strFromU8(part).includes('#v1/'));
  expect(await hasLink('PowerPoint')).toBe(false);
  await page.getByRole('checkbox', { name: /^Include the run/ }).check();
  const { file, bytes } = await saved(page, 'Markdown');
  expect([file, bytes.includes('lightcone-run')]).toEqual(['my-own-b-clocks-1-blank.svg', true]);
  await expect(markdown).toHaveValue(/\.svg\)\]\(http.*view=diagram.*\)$/);
  await page.getByRole('tab', { name: 'Slides' }).click();
  expect(await hasLink('Download slides (.pptx)')).toBe(false);
});

test('a picture says what its file lacks, and a diagram that is too long has no files', async ({ page }) => {
  await shareDiagram(page, [...CLOCKS, 'mark label at="first send" text="消息"']);
  const { bytes } = await saved(page, 'PDF');
  const content = unzlibSync(bytes.subarray(bytes.indexOf('stream\n') + 7, bytes.indexOf('\nendstream')));
  // The two characters are an image with ink in it.
  expect(strFromU8(content)).toMatch(/BI \/IM true .* ID 0+[1-9a-f]/);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await saved(page, 'TikZ');
  await expect(page.getByRole('alert')).toContainText('消 息');
  await page.goto('about:blank');
  await shareDiagram(page, [...CLUSTER, 'mark until at=end']);
  await expect(page.getByRole('alert')).toContainText('200');
  await expect(page.getByRole('button', { name: 'SVG' })).toHaveCount(0);
});
