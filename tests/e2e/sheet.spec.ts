/** A student copies a diagram onto the blank sheet. */
import { objections } from './axe.ts';
import { centre, drag, names, onLane, parts, press } from './diagram.ts';
import { expect, known, showTries, test } from './lab.ts';

const verdict = (page) => page.locator('[data-drawn-verdict]');

test('events and messages are drawn, moved and deleted, and stay where they are put', async ({ page }) => {
  await page.goto('./#/lamport/count-forward');
  await showTries(page);
  await page.getByRole('link', { name: 'Draw your own diagram' }).click();
  await expect(page.getByRole('radio', { name: 'Diagram' })).toBeChecked();
  const dots = parts(page, 'dot');
  await expect(dots).toHaveCount(0);
  await known(page);
  const lanes = await Promise.all([0, 1, 2].map((lane) => onLane(page, lane, 0)));
  const point = (lane: number, share: number) => [lanes[lane][0] + 700 * share, lanes[lane][1]];
  const expectAt = async (name: string, [x, y]) => {
    const distance = async () => {
      const found = await centre(dots.and(page.getByLabel(name)).locator('path'));
      return Math.hypot(found[0] - x, found[1] - y);
    };
    // Events snap to a grid of about ten pixels.
    await expect.poll(distance).toBeLessThan(7);
  };

  await drag(page, point(0, 0.4), point(1, 0.45));
  await expectAt('of Process B, 2', point(1, 0.45));
  await drag(page, point(0, 0.1), point(1, 0.8));
  await expectAt('of Process B, 3', point(1, 0.45));
  await expectAt('of Process B, 4', point(1, 0.8));

  // Two local events become the ends of a message.
  await page.mouse.click(...point(1, 0.6));
  await page.mouse.click(...point(2, 0.7));
  await expectAt('of Process C, 1', point(2, 0.7));
  await drag(page, point(1, 0.6), point(2, 0.71));
  await expectAt('of Process C, 5', point(2, 0.7));
  await expect(dots).toHaveCount(6);

  await drag(page, point(1, 0.8), point(1, 0.3));
  await expectAt('of Process B, 2', point(1, 0.3));
  await drag(page, point(0, 0.1), point(0, 0.2));
  await expectAt('of Process A, 1', point(0, 0.2));
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();

  await dots.first().press('Delete');
  await expect(dots).toHaveCount(4);
  await page.keyboard.press('Control+z');
  await expectAt('of Process A, 1', point(0, 0.2));

  await drag(page, point(0, 0.2), point(2, 0.9));
  await expect(dots).toHaveCount(7);
  await expect(verdict(page)).toContainText('Total order is undecided');
  expect(await objections(page, {})).toEqual([]);
});

test('a cut is judged, whatever the stamps', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet');
  await drag(page, await onLane(page, 0, 120), await onLane(page, 1, 300));
  for (const [dot, says] of [
    [1, 'is not consistent'],
    [0, 'is consistent'],
  ]) {
    await parts(page, 'dot').nth(dot).press('Enter');
    await page.getByRole('checkbox', { name: 'Cut after' }).check();
    await page.keyboard.press('Escape');
    await expect(verdict(page)).toContainText(says);
  }
  await press(page, 'No stamps', 'radio');
  await page.reload();
  await expect(verdict(page)).toContainText('is consistent');
});

test('a cut is dragged past all lanes, and a drag from a labelled event keeps its label', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet', { waitUntil: 'networkidle' });
  const [send, later] = [await onLane(page, 0, 300), await onLane(page, 0, 600)];
  const [[, top], [, bottom]] = [send, await onLane(page, 2, 0)];
  await page.mouse.click(...send);
  await expect(parts(page, 'dot')).toBeFocused();
  await page.keyboard.type('$e_1$\n');
  await drag(page, send, await onLane(page, 1, 400));
  await expect(parts(page, 'arrow')).toHaveCount(1);
  await drag(page, [send[0] - 150, top - 50], [send[0] + 450, bottom + 50]);
  await expect(verdict(page)).toContainText('is not consistent');
  await page.mouse.click(...later);
  await expect(parts(page, 'dot')).toHaveCount(3);
  await drag(page, send, later);
  await expect(parts(page, 'pointer')).toBeFocused();
  await page.keyboard.type('timer\n');
  await expect(parts(page, 'pointer')).toHaveAccessibleName(/timer/);
  await expect(parts(page, 'dot').first()).toHaveAccessibleName(/e₁/);
});

test('each cut keeps its own path, whatever else is drawn or deleted', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet', { waitUntil: 'networkidle' });
  const [[left, top], [, middle], [, bottom]] = await Promise.all([0, 1, 2].map((lane) => onLane(page, lane, 0)));
  const cut = (first: number, rest: number) =>
    drag(
      page,
      [left + first, top - 50],
      [left + first, top + 15],
      [left + rest, middle - 15],
      [left + rest, bottom + 50],
    );
  await drag(page, [left + 300, top], [left + 400, middle]);
  await expect(parts(page, 'arrow')).toHaveCount(1);
  await cut(200, 500);
  await expect(verdict(page)).toContainText('The cut is not consistent');
  await cut(600, 340);
  await expect(verdict(page)).toContainText(/Cut 1 is not consistent.*Cut 2 is consistent/);
  await parts(page, 'arrow').press('Delete');
  await expect(verdict(page)).toContainText(/Cut 1 is consistent.*Cut 2 is consistent/);
  await drag(page, [left + 380, middle], [left + 550, top]);
  await expect(verdict(page)).toContainText(/Cut 1 is consistent.*Cut 2 is not consistent/);
  await parts(page, 'dot').last().press('Enter');
  await page.getByRole('checkbox', { name: 'New cut' }).click();
  await expect(page.getByRole('checkbox', { name: 'Cut 3 after it' })).toBeChecked();
  expect(await objections(page, {})).toEqual([]);
  await page.getByRole('checkbox', { name: 'Cut 3 after it' }).click();
  await expect(verdict(page)).not.toContainText('Cut 3');
  await page.reload();
  await expect(verdict(page)).toContainText(/Cut 1 is consistent.*Cut 2 is not consistent/);
});

test('a label after a missed drag changes nothing, and a bar begins at a send', async ({ page }) => {
  await page.goto('./#/dns/walk~t=0&view=diagram');
  await press(page, 'Options');
  await press(page, 'Draw your own diagram', 'link');
  await expect(parts(page, 'lane')).toHaveCount(3);
  await page.waitForLoadState('networkidle');
  const send = await onLane(page, 0, 200);
  await drag(page, send, await onLane(page, 1, 300));
  await expect(parts(page, 'arrow')).toBeFocused();
  await page.keyboard.type('ok\n');
  await expect(page).toHaveURL(/text=ok/);
  const address = page.url();
  await drag(page, send, [send[0] + 30, send[1] + 45]);
  await page.keyboard.type('post a reply');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  expect(page.url()).toBe(address);
  await drag(page, send, await onLane(page, 0, 600));
  await expect(page).toHaveURL(/mark_bar/);
  await page.keyboard.type('in doubt\n');
  await expect(parts(page, 'dot').first()).toHaveAccessibleName(/in doubt/);
  await expect(parts(page, 'arrow')).toHaveAccessibleName(/ok$/);
});

test('bars are judged, set as homework and answered', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet', { waitUntil: 'networkidle' });
  for (const [lane, text] of ['Wx1', 'read x=0'].entries()) {
    await drag(page, await onLane(page, lane, 100 + 300 * lane), await onLane(page, lane, 300 + 300 * lane));
    await expect(parts(page, 'dot').nth(2 * lane)).toBeFocused();
    await page.keyboard.type(`${text}\n`);
  }
  await expect(verdict(page)).toContainText('Not linearizable');
  await press(page, 'Options');
  await press(page, 'Set as homework');
  await page.goto(await page.locator('input[readonly]').inputValue());
  await page.getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
  await page.getByRole('radiogroup', { name: 'Linearizable' }).getByLabel('no').check();
  await press(page, 'Check');
  await expect(page.locator('[data-exam]')).toHaveAttribute('data-right', 'true');
  expect(await objections(page, {})).toEqual([]);
});

test('broadcasts are drawn by keyboard, set as homework and answered', async ({ page }) => {
  await page.goto('./#/lamport/blank-sheet');
  await known(page);
  for (const number of [1, 2]) {
    await parts(page, 'lane').first().press('Enter');
    await page.getByRole('button', { name: 'Add event' }).press('Enter');
    for (const [index, receiver] of ['B', 'C'].entries()) {
      await page.getByLabel(`Event ${number} of Process A`).press('Enter');
      await page.getByRole('button', { name: `Send to Process ${receiver}`, exact: true }).press('Enter');
      await expect.poll(() => names(page, 'arrow')).toHaveLength(2 * number + index - 1);
    }
  }
  await expect(verdict(page)).toContainText('FIFO order holds. Causal order holds. Total order holds.');
  await press(page, 'Options');
  await page.getByRole('button', { name: 'Set as homework' }).click();
  await page.getByLabel('Which timestamp').uncheck();
  await page.goto(await page.locator('input[readonly]').inputValue());
  await page.getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
  for (const name of ['FIFO', 'Causal', 'Total'])
    await page.getByRole('radiogroup', { name }).getByLabel('yes').check();
  await page.getByRole('button', { name: 'Check' }).click();
  await expect(page.locator('[data-exam]')).toHaveAttribute('data-right', 'true');
});

test('the Broadcast topic leads to a sheet', async ({ page }) => {
  await page.goto('./#/topic/broadcast');
  await page.getByRole('link', { name: 'Draw your own diagram' }).click();
  await expect(page).toHaveURL(/blank-sheet-broadcasts/);
});
