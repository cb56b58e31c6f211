/** An edit outside the workbench is saved, shared by the address, and found again in its place. */
import { everyOther } from '../support/run-count.ts';
import { expect, known, onStage, openFront, test } from './lab.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const scrollTop = (page) => page.getByRole('main').evaluate((main) => main.scrollTop);

async function crash(page, process) {
  await onStage(page, process).press('Enter');
  await button(page.getByRole('dialog'), 'Crash').click();
}

for (const [address, undo, edit] of [
  ['#/', 'Undo my changes', (page) => button(page, 'Crash the leader').click()],
  ['#/topic/fencing', 'Undo my changes', (page) => crash(page, 'S2')],
  ['#/failure/etcd-stale-reads', 'Undo my changes', (page) => crash(page, 'S2')],
])
  for (const width of everyOther([390, 1440], address !== '#/topic/fencing'))
    test(`${address} keeps an edit, ${width} px wide`, async ({ page, context }) => {
      await page.setViewportSize({ width, height: 844 });
      await page.goto(`./${address}`);
      await onStage(page, 'S2').scrollIntoViewIfNeeded();
      const heading = page.getByRole('heading', { level: 1 });
      const title = await heading.textContent();
      const figure = await page.locator('[data-figure]').elementHandle();
      const entries = await page.evaluate(() => history.length);
      const top = async () => Math.round((await figure.boundingBox()).y + (await scrollTop(page)));
      const before = await top();
      await edit(page);
      await expect(page).toHaveURL(/#v1\/.*_crash_/);
      expect(await figure.evaluate((one) => [one.isConnected, history.length])).toEqual([true, entries]);
      expect(await top()).toBe(before);
      const expectEdit = async () => {
        await expect(heading).toHaveText(title);
        await expect(onStage(page, 'S2')).toBeVisible();
        await expect(button(page, undo)).toBeVisible();
        await expect(page).toHaveURL(/#v1\/.*_crash_/);
      };
      const position = await scrollTop(page);
      await page.goto('./#/yours');
      await expect(page.getByRole('button', { name: /^Rename/ })).toHaveCount(1);
      await page.goBack();
      await expectEdit();
      expect(await scrollTop(page)).toBe(position);
      await page.reload();
      await expectEdit();

      const other = await context.newPage();
      await other.goto(page.url());
      await known(other);
      await expect(other.locator('[data-fault][aria-label*="is down"]').first()).toBeVisible();
      await other.close();

      await button(page, undo).click();
      await expect(page).toHaveURL(`/${address}`);
      await page.reload();
      await expect(onStage(page, 'S2')).toBeVisible();
      await expect(button(page, 'Undo my changes')).toBeHidden();
      await expect(page).toHaveURL(`/${address}`);
    });

test('an edit of the run with the fix returns with the fix', async ({ page }) => {
  await page.goto('./#/failure/etcd-stale-reads');
  await button(page, 'Apply the fix').click();
  await expect(page).toHaveURL(/\/fixed$/);
  await crash(page, 'S2');
  await page.reload();
  await expect(button(page, 'Undo my changes')).toBeVisible();
  await button(page, 'Remove the fix').click();
  await expect(page).toHaveURL(/etcd-stale-reads$/);
});

test('a page says so if its edit cannot be saved', async ({ context }) => {
  const page = await context.newPage();
  await page.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }));
  await openFront(page);
  await button(page, 'Crash the leader').click();
  await expect(page.getByRole('alert')).toContainText('storage');
  await expect(page).toHaveURL(/_crash_/);
  await page.close();
});

test('a named run stays when its changes are undone, and Undo survives a reload', async ({ page }) => {
  await page.goto('./#/topic/chain');
  await crash(page, 'S2');
  await page.getByLabel('Title of the scenario').fill('Mine');
  await page.keyboard.press('Enter');
  await button(page, 'Undo my changes').click();
  await crash(page, 'S3');
  await page.reload();
  await expect(button(page, 'Undo my changes')).toBeVisible();
  for (const _ of [1, 2]) await button(page, 'Undo').first().click();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue('Mine');
  await page.goto('./#/yours');
  await expect(page.getByRole('link', { name: /^Open / })).toHaveCount(2);
  await expect(page.getByRole('listitem').filter({ hasText: 'Mine' })).toContainText('crash');
});

test('the changes to a gallery run can be undone at once after a reload', async ({ page }) => {
  await page.goto('./#/raft/leader-crashes');
  const title = page.getByLabel('Title of the scenario');
  await known(page);
  const original = await title.inputValue();
  for (const process of ['S2', 'S3']) await crash(page, process);
  await expect(page).not.toHaveURL(/leader-crashes$/);
  await page.reload();
  await button(page, 'Undo my changes').click();
  await expect(title).toHaveValue(original);
  await expect(button(page, 'Undo my changes')).toBeHidden();
});
