import { everyOther } from '../support/run-count.ts';
import {
  CLUSTER,
  expect,
  expectClean,
  figureList,
  inspect,
  known,
  linkOf,
  openSettings,
  searchGallery,
  showFigure,
  showPane,
  siteMenu,
  test,
} from './lab.ts';

const FAULTS = ['@1s..2.2s partition S1,S2/S3,S4,S5', '@2.4s..2.8s pause S3', '@1.6s skew S2 by=180ms'];
const RUN = linkOf([...CLUSTER, ...FAULTS], 1800);

// Axe looks at every element, and there are thousands.
test.describe.configure({ timeout: 180_000 });

test('axe finds nothing on the workbench, in its tabs and on a pop-over', async ({ page }) => {
  await page.goto(RUN);
  await known(page);
  await expectClean(page);
  for (const tab of ['State', 'Claims', 'Events', 'Scenario']) {
    const opener = page.getByRole('tab', { name: tab, exact: true });
    await inspect(page, tab);
    await expect(page.getByText('Loading…')).toBeHidden();
    await expectClean(page, `#${await opener.getAttribute('aria-controls')}`);
  }
  await showPane(page, 'Both');
  for (const title of ['Logs', 'Statechart']) {
    await showFigure(page, title);
    await expect(page.getByText('Loading…')).toBeHidden();
    await expectClean(page, '[data-figure]');
  }
  await figureList(page).selectOption({ index: 0 });
  await page.locator('[data-key="S1"]').focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectClean(page, '[role="dialog"]');
});

test('axe finds nothing in the dialogs, nor in the menu of the system model, whatever the width', async ({ page }) => {
  await page.goto(RUN);
  for (const open of ['Share', 'All keys', 'Speed and model', 'Search scenarios and actions']) {
    await (open === 'All keys' ? siteMenu(page, open) : page.getByRole('button', { name: open }).click());
    await expect(page.getByRole('dialog')).toBeVisible();
    await expectClean(page, '[role="dialog"]');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }

  for (const [width, height] of everyOther([
    [390, 844],
    [720, 450],
    [1024, 768],
  ] as const)) {
    await page.setViewportSize({ width, height });
    await expect(page.getByTestId('time')).toHaveText('1.800 s');
    await openSettings(page);
    const opener = page.getByRole('button', { name: /^System model/ });
    await opener.click();
    await expect(page.getByRole('menu', { name: 'System model' })).toBeVisible();
    await expectClean(page, '[role="menu"]');
    await opener.click();
    await expect(page.getByRole('menu')).toBeHidden();
    await page.keyboard.press('Escape');
  }
});

test('axe finds nothing in the gallery, on a broken link, in the import of a log and on its page', async ({ page }) => {
  await page.goto('./#v1/raft;@1s_explode_S1');
  await expect(page.getByTestId('problems')).toBeVisible();
  await expectClean(page);
  await page.goto('./#/gallery');
  await searchGallery(page);
  await expectClean(page);
  await page.getByRole('button', { name: 'Import a log' }).click();
  const dialog = page.getByRole('dialog', { name: 'Import a log' });
  await dialog.getByRole('textbox', { name: /Paste it/ }).fill('a\nA {"A":1,"B":1}');
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(dialog.getByRole('alert')).toBeVisible();
  await expectClean(page, '[role="dialog"]');
  await dialog.getByRole('button', { name: 'Fill in an example' }).click();
  await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('button', { name: 'Show as log' }).click();
  await page.getByRole('option', { name: /answers the shop/ }).click();
  await expect(page.getByRole('heading', { name: 'answers the shop' })).toBeVisible();
  await expectClean(page);
});

test('in a row of which one is chosen arrows go round, Home and End to the ends, and Tab goes on', async ({ page }) => {
  await page.goto(RUN);
  await known(page);
  const tab = (name: string) => page.getByRole('tab', { name, exact: true });
  const panel = page.getByRole('tabpanel').last();
  await inspect(page, 'State');
  await page.keyboard.press('ArrowRight');
  await expect(tab('Claims')).toBeFocused();
  await expect(panel).toHaveAccessibleName('Claims');
  await page.keyboard.press('End');
  await expect(tab('Scenario')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(tab('Rules')).toBeFocused();
  await expect(tab('Rules')).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Home');
  await expect(panel).toHaveAccessibleName('Rules');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Close the inspector' })).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(panel).toBeFocused();

  await showFigure(page, 'Statechart');
  await page.getByRole('radio', { name: 'S1' }).focus();
  await page.keyboard.press('End');
  await expect(page.getByRole('radio', { name: 'C1' })).toBeChecked();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('radio', { name: 'S1' })).toBeFocused();
});

test('what Tab brings the focus to is what the keys act on', async ({ page }) => {
  await page.goto(linkOf([...CLUSTER], 1800));
  await known(page);
  // A dialog that gives the focus back has chosen nothing.
  const process = page.locator('[data-key="S1"]');
  await process.focus();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(process).toBeFocused();
  await expect(process).toHaveAttribute('aria-pressed', 'false');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(process).toBeFocused();
  await expect(process).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('x');
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
});
