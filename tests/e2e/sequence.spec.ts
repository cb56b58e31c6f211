/** A Mermaid or PlantUML diagram becomes a sheet. */
import { expect, expectClean, test } from './lab.ts';

const DOCUMENT = [
  '# Lunch',
  '```mermaid',
  'sequenceDiagram',
  'Ann->>Ben: lunch?',
  'Ann->>Cy: you too?',
  'Note over Ann,Ben: at noon',
  'alt hungry',
  'Ben-->>Ann: gladly',
  'else busy',
  'Ben-->>Ann: sorry',
  'end',
  '```',
].join('\n');

const part = (page, name) => page.getByRole('button', { name }).and(page.locator('[data-part]'));

test.beforeEach(async ({ page }) => {
  await page.goto('./#/vector/blank-sheet');
  await page.getByRole('radio', { name: 'Timeline' }).waitFor();
});

async function paste(page, text) {
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', pasted);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);
}

test('a pasted diagram has clocks and branches, and its link keeps an edit', async ({ page }) => {
  await paste(page, DOCUMENT);
  await part(page, 'Event 1 of Cy, [2 0 1]').press('Enter');
  await page.getByText('Concurrent with 3 events').click();
  await expect(page.getByText('Event 2 of Ben, [1 2 0]: gladly')).toBeVisible();
  await expectClean(page);
  await page.reload();
  await page.getByRole('combobox', { name: 'Branch of choice 1' }).selectOption('alt 2/2: busy');
  await part(page, 'Ben → Ann, sorry').press('Enter');
  await page.getByRole('textbox', { name: 'Label' }).fill('not today');
  await page.getByRole('button', { name: 'Lost', exact: true }).click();
  await expect(page).toHaveURL(/not_today.*drop/);
  await page.reload();
  await expect(part(page, 'Ben → Ann, not today, Lost')).toBeAttached();
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(part(page, 'Ben → Ann, not today, Lost')).toBeAttached();
  await expect(page.getByText('at noon')).toBeVisible();
  await expect(page.getByText('Branches not drawn: “alt 1/2: hungry”')).toBeVisible();
});

test('a send that is dragged past another takes its receipt along, and spans are refused by name', async ({ page }) => {
  await paste(page, DOCUMENT);
  const [first, second] = await Promise.all(
    [1, 2].map((number) => part(page, `Event ${number} of Ann`).locator('path').boundingBox()),
  );
  await page.mouse.move(first.x + first.width / 2, first.y + first.height / 2);
  await page.mouse.down();
  await page.mouse.move(first.x + first.width / 2, second.y + second.height + 12, { steps: 4 });
  await page.mouse.up();
  await expect(part(page, 'Event 1 of Ben, [2 1 0]')).toBeAttached();

  await paste(page, '{"resourceSpans":[]}');
  await expect(page.getByText('a file of OpenTelemetry spans').first()).toBeVisible();
});
