/** Finding the parts of the plain diagram, and drawing on it. */
import { expect } from './lab.ts';

export const parts = (page, of) => page.locator(`[data-part="${of}"]`);
export const names = (page, of) =>
  parts(page, of).evaluateAll((all) => all.map((one) => one.getAttribute('aria-label')));
export const press = (page, name, role = 'button') => page.getByRole(role, { name, exact: true }).click();

export async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

/** On a lane, this far after its name. */
export async function onLane(page, lane, far) {
  const { x, y, width, height } = await parts(page, 'lane').nth(lane).locator('rect').boundingBox();
  return [x + width + far, y + height / 2];
}

export async function drag(page, start, ...points) {
  await page.mouse.move(...start);
  await page.mouse.down();
  for (const point of points) await page.mouse.move(...point, { steps: 3 });
  await page.mouse.up();
}

export async function label(page, target, text) {
  await page.mouse.click(...(await centre(target)));
  // The first press on an event only compares it with the others.
  if (await target.evaluate((one) => one.closest('[data-part="dot"]') !== null)) {
    await expect(page.getByRole('dialog')).toBeHidden();
    await page.mouse.click(...(await centre(target)));
  }
  await expect(page.getByRole('textbox', { name: 'Label' })).toBeFocused();
  await page.keyboard.type(`${text}\n`);
}
