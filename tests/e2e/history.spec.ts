import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { hardHistory } from '../support/hard-history.ts';
import { asEdn, historyTxt } from '../support/jepsen.ts';
import { CLUSTER, expect, expectClean, known, linkOf, showFigure, test } from './lab.ts';

const JEPSEN = [
  '{:process 0, :type :invoke, :f :write, :value 1}',
  '{:process 0, :type :ok, :f :write, :value 1}',
  '{:process 1, :type :invoke, :f :read, :value nil}',
  '{:process 1, :type :ok, :f :read, :value 1}',
];

test('a pasted history is checked, drawn, and explained where nothing explains it', async ({ page }) => {
  await page.goto('./#/history');
  await page.getByLabel('History as text').fill(JEPSEN.join('\n'));
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByTestId('history-verdict')).toHaveText('Linearizable: 2 operations on one key in one order.');
  const stale = [...JEPSEN, ...JEPSEN.slice(2).map((line) => line.replace(':value 1', ':value nil'))];
  await page.getByLabel('History as text').fill(stale.join('\n'));
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByTestId('history-verdict')).toHaveText(
    'Not linearizable: C1 reads the register as never written though C1 had read the register=1 before: no order of the operations on the register explains both.',
  );
  await expect(page.locator('[data-operation][data-conflict="true"]')).toHaveCount(2);
  await expect(page.getByRole('radio', { name: '✗ sequentially consistent' })).toBeVisible();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'TikZ' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/tikzpicture.*Not linearizable/s);
  await page.getByText('All operations as a table').click();
  await expect(page.getByRole('cell', { name: 'cannot be ordered' })).toHaveCount(2);
  await expectClean(page);
});

test('an example, a file and a long search that can be stopped; what is no history is refused with the place', async ({
  page,
}) => {
  await page.goto('./#/history');
  await page.getByRole('button', { name: 'A read goes back' }).click();
  await expect(page.getByTestId('history-verdict')).toContainText(/inearizable/);
  const file = (name: string, content: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
  await page.getByLabel('Open a file…').setInputFiles(file('jepsen.edn', JEPSEN.join('\n')));
  await expect(page.getByRole('heading', { name: 'jepsen.edn' })).toBeVisible();
  await expect(page.getByTestId('history-verdict')).toContainText('Linearizable');
  await page.getByLabel('Open a file…').setInputFiles(file('broken.json', '[{"client": "C1", "op": "jump"}]'));
  await expect(page.getByRole('alert')).toHaveText('broken.json: [0].op: "jump" is none of read, write, cas, append');

  await page.getByLabel('History as text').fill(JSON.stringify(hardHistory()));
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByText(/sequentially consistent: [\d,]+ steps/)).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('radio', { name: '… sequentially consistent' }).click();
  await expect(page.getByTestId('history-verdict')).toHaveText('Stopped before a result was found.');
});

test('a store dropped on the workbench is checked run by run, and a dropped scenario opens whatever its name', async ({
  page,
}, info) => {
  const runs = {
    'lin-kv/20260105T100000.000Z': '0 read nil > 0; 1 cas [0 3]',
    'broadcast/20260106T100000.000Z': '0 broadcast 1; 1 broadcast 2; 1 read nil > [1 2]; 0 read nil > [2]',
  };
  for (const [name, calls] of Object.entries(runs)) {
    mkdirSync(info.outputPath('store', name), { recursive: true });
    writeFileSync(info.outputPath('store', name, 'history.txt'), historyTxt(calls));
    writeFileSync(info.outputPath('store', name, 'results.edn'), '{:valid? false}');
  }
  writeFileSync(info.outputPath('a.log'), '\ufeffraft seed=4\ntitle "Saved by Notepad"', 'utf16le');
  await page.goto(linkOf(CLUSTER, 2000));
  await known(page);
  // Only the browser itself can make the drop of a folder.
  const browser = await page.context().newCDPSession(page);
  const drop = async (name: string) => {
    const data = { items: [], files: [info.outputPath(name)], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await browser.send('Input.dispatchDragEvent', { type, x: 200, y: 200, data });
  };
  await drop('store');
  await expect(page.getByTestId('history-verdict')).toContainText('Not eventually consistent: 1 element lost (1)');
  await expect(page.getByText('Jepsen’s results say :valid? false')).toBeVisible();
  await expectClean(page);
  await page.getByLabel('Run (2 in all)').selectOption({ index: 1 });
  await page.getByRole('button', { name: 'Check with this first value' }).click();
  await expect(page.getByTestId('history-verdict')).toContainText('Linearizable: 2 operations');
  await drop('a.log');
  await expect(page.getByText('Saved by Notepad').first()).toBeVisible();
});

test('a bank and Kafka logs have their own checks, and a log of transactions opens at Jepsen’s level', async ({
  page,
}) => {
  await page.goto('./#/history');
  const open = (text: string) =>
    page.getByLabel('Open a file…').setInputFiles({ name: 'a.log', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await open(historyTxt('1 read nil > {0 5, 1 5}; 0 transfer {:from 0, :to 1, :amount 5}; 1 read nil > {0 5, 1 10}'));
  await expect(page.getByRole('radio', { name: '✗ constant total' })).toBeChecked();
  await expect(page.locator('[data-operation][data-conflict="true"]')).toHaveCount(2);
  await expectClean(page);
  const logs = historyTxt(
    '0 send [[:send "9" 1]] > [[:send "9" [0 1]]]; 1 assign ["9"]; 0 send [[:send "9" 2]] > [[:send "9" [1 2]]]; 1 poll [[:poll]] > [[:poll {"9" [[1 2]]}]]; 1 crash nil > info',
  );
  await open(asEdn(logs).replaceAll('{:process', '{:time 5, :process'));
  await expect(page.getByRole('radio', { name: '✗ consistent logs' })).toBeChecked();
  await expect(page.locator('[data-operation][data-conflict="true"]')).toHaveCount(2);
  await expect(page.getByText('Availability: 80%')).toBeVisible();
  const skew = historyTxt('0 txn [[:w 1 1] [:w 2 1]]; 1 txn [[:r 1 1] [:r 2 nil]]');
  await open(`jepsen.core: Running test:\n{:consistency-models [:read-committed]}\n${skew}`);
  await expect(page.getByRole('radio', { name: '✓ read committed' })).toBeChecked();
  await expect(page.getByText('its test checks read-committed')).toBeVisible();
});

test('the palette leads there, and a run shows its own history', async ({ page }) => {
  await page.goto(linkOf(CLUSTER, 2000));
  await known(page);
  await showFigure(page, 'History');
  await expect(page.getByText(/^Linearizable: \d+ operations/)).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('check a history');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Check a history' })).toBeVisible();
  await page.getByRole('button', { name: 'Back to the workbench' }).click();
  await known(page);
});

test('the violation of a long run is shown, whichever page the playhead is on', async ({ page }) => {
  const stale = ['raft clients=2 seed=42 duration=30s', 'set reads=read-index', 'break leader-reads-locally'];
  const work = ['@1s..6s every=200ms C1 write x', '@1.1s..30s every=25ms C2 read x'];
  await page.goto(linkOf([...stale, ...work, '@3s..5.5s partition S4,S5,C2/S1,S2,S3,C1'], 29_000));
  await known(page);
  await showFigure(page, 'History');
  const conflict = page.locator('g[data-conflict="true"]');
  await expect(conflict).toHaveCount(2);
  await page.getByRole('button', { name: 'Show other operations' }).click();
  await expect(conflict).toHaveCount(0);
  await page.getByRole('button', { name: 'Show the conflict' }).click();
  await expect(conflict.last()).toBeInViewport();
});
