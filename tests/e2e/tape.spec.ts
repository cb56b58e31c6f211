import { readFileSync } from 'node:fs';
import { readCommand } from '../../src/analysis/programs/read-command.ts';
import { runVirtual } from '../../src/analysis/programs/run-virtual.ts';
import { hashOf, readTape, writeTape } from '../../src/analysis/programs/tape-file.ts';
import { hostPrograms } from '../../src/analysis/programs/wasm/host.ts';
import { loadModule } from '../../src/analysis/programs/wasm/load-module.ts';
import { orThrow } from '../../src/node/api/input-error.ts';
import { BUILD_TIMEOUT_MS, goBytes, hasGo } from '../analysis/programs/go.ts';
import { inProcess } from '../analysis/programs/in-process.ts';
import { expect, expectClean, known, onStage, test } from './lab.ts';

const FLAGS = "-w broadcast --node-count 3 --time-limit 3 --rate 10 --faults '@1s..2s partition n0,n1/n2'";

test('a tape shows the lost message and the logs, and cannot be edited', async ({ page }) => {
  const { settings, faults } = orThrow(readCommand(FLAGS));
  const { tape } = runVirtual(settings, await inProcess('broadcast-wrong'), { faults });
  const body = Buffer.from(writeTape(tape));
  await page.route('**/Run.tape', (route) => route.fulfill({ body }));
  await page.goto('./#/tape?file=Run.tape');
  await expect(page.getByTestId('verdict')).toHaveText('Failed');
  await page
    .getByRole('region', { name: /should have carried/ })
    .getByRole('button', { name: /lost/ })
    .click();
  await expect(page.getByTestId('moment')).toContainText('so the message is lost');
  await expectClean(page);
  await page.getByRole('tab', { name: 'Logs' }).click();
  await onStage(page, 'n2').click();
  await expect(page.getByRole('dialog')).toContainText('cannot be changed');
  await expect(page.getByRole('region', { name: 'Logs' }).getByRole('listitem').last()).toHaveText(
    /^0\.\d+ s n2 learned/,
  );
  await page.getByLabel('Open a file').setInputFiles({ name: 'cut.tape', mimeType: '', buffer: body.subarray(0, 300) });
  await expect(page.getByRole('alert')).toContainText('damaged or incomplete');
  await page.goto('./#/tape?file=data:,tape');
  await expect(page.getByRole('alert')).toContainText('only open a tape on this site');
});

test('a program runs again when its fault is dragged, as it does in Node (needs Go)', async ({ page }) => {
  test.skip(!hasGo, 'Go is not installed');
  test.setTimeout(BUILD_TIMEOUT_MS);
  const buffer = Buffer.from(await goBytes('solutions'));
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/gossip-glomers');
  await page.getByLabel('Open a file').setInputFiles({ name: 'node.wasm', mimeType: 'application/wasm', buffer });
  await page.getByRole('combobox').selectOption('3d');
  await press('Run the test');
  await press('Cancel');
  await page.getByRole('textbox', { name: 'Flags' }).fill(`${FLAGS} -- broadcast-no-retry`);
  await press('Run the test');
  await expect(page.getByTestId('verdict')).toHaveText('Failed');
  await known(page);
  const hash = page.getByTestId('hash');
  const first = await hash.innerText();
  const clip = page.locator('[data-fault]');
  await clip.hover();
  await page.mouse.down();
  await page.mouse.move(500, 870, { steps: 3 });
  await page.mouse.up();
  await expect(hash).not.toHaveText(first);

  const { settings, faults, args } = orThrow(
    readCommand(await page.locator('code', { hasText: 'lightcone' }).innerText()),
  );
  const inNode = hashOf(runVirtual(settings, hostPrograms(orThrow(await loadModule(buffer)), args), { faults }).tape);
  await expect(hash).toHaveText(inNode);
  const [download] = await Promise.all([page.waitForEvent('download'), press('Save tape')]);
  expect(hashOf(orThrow(readTape(readFileSync(await download.path()))))).toBe(inNode);

  await clip.click();
  await page.getByRole('button', { name: /^Delete/ }).click();
  await expect(page.getByTestId('verdict')).toHaveText('Passed');
  await press('Other faults');
  await page.getByRole('dialog').getByRole('button', { name: 'n0', exact: true }).click();
  await expect(page.locator('code', { hasText: 'lightcone' })).toContainText('pause n0');
  await press('Undo my changes');
  await expect(hash).toHaveText(first);
});
