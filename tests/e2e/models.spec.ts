/** The system model: GST by hand. */
import { CLUSTER, expect, hash, open, showPane, test } from './lab.ts';

test('GST is a marker that can be dragged, and the run re-computes', async ({ page }) => {
  await open(page, [...CLUSTER, 'model gst=2.2s'], 2000);
  await showPane(page, 'Both');
  const marker = page.getByRole('slider', { name: 'Global stabilization time' });
  await expect(marker).toBeVisible();
  await expect(marker).toHaveAttribute('aria-valuenow', '2200');
  const before = await hash(page);
  const box = await marker.boundingBox();
  if (box === null) throw new Error('no marker');
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x - 120, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  const gst = async () => Number(await marker.getAttribute('aria-valuenow'));
  await expect.poll(gst).toBeLessThan(2150);
  expect(await hash(page)).not.toBe(before);
  await marker.focus();
  const at = await gst();
  await page.keyboard.press('ArrowRight');
  await expect.poll(gst).toBeGreaterThan(at);
});
