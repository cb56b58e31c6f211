/** The timeline is a record of the messages, and a link keeps what was chosen on it. */
import { expect, expectClean, known, linkOf, more, showPane, test, time } from './lab.ts';

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

const arrows = async (page) => Number(await page.locator('[data-picture]').getAttribute('data-arrows'));

test('the window follows, a fold opens, and a dragged fault keeps its length', { tag: '@main' }, async ({ page }) => {
  await page.goto('./#/raft/leader-crashes~moment=5&view=timeline');
  await expect(page.locator('[data-words]')).toContainText('term 2: election');
  await expect(page.locator('[data-state-column]')).toContainText('3 of 5');
  const lanes = page.getByRole('application');
  const following = await lanes.getAttribute('aria-label');
  await expectClean(page);
  await page.getByRole('button', { name: 'Whole run', exact: true }).click();
  await expect(lanes).toHaveAttribute('aria-label', /0\.000 s to 10\.000 s/);
  await page
    .getByRole('button', { name: /Open the fold: .*writes/ })
    .first()
    .press('Enter');
  await expect(lanes).not.toHaveAttribute('aria-label', /0\.000 s to 10\.000 s/);
  await page.getByRole('button', { name: 'Reset zoom' }).click();
  await expect(lanes).toHaveAttribute('aria-label', following);
  await page
    .getByRole('button', { name: /Open the fold: .*repeats/ })
    .first()
    .press('Enter');
  await expect(page.locator('[data-picture="svg"]')).toBeAttached();
  await expect.poll(() => arrows(page)).toBeGreaterThan(20);
  await page.getByRole('button', { name: 'Reset zoom' }).click();

  const clip = page.locator('[data-fault="0"]');
  const axis = page.locator('[data-grip="axis"]');
  const ticks = await axis.textContent();
  const { x, y } = await clip.boundingBox();
  await page.mouse.move(x + 20, y + 8);
  await page.mouse.down();
  await page.mouse.move(x - 40, y + 8, { steps: 3 });
  await expect(clip).not.toHaveAccessibleName(/from 3\.000/);
  expect(await axis.textContent()).toBe(ticks);
  await page.mouse.up();
  const [from, to] = (await clip.getAttribute('aria-label')).match(/\d\.\d+/g).map(Number);
  expect(to - from).toBeCloseTo(3);
});

test('a link keeps the view, the window, the clocks and the selected event', async ({ page, context }) => {
  await page.goto('./#/raft/leader-crashes~moment=5');
  await showPane(page, 'Timeline');
  await page.getByRole('combobox', { name: /Logical clocks/ }).selectOption('vector');
  await expect(page.getByTestId('time')).toHaveText('3.161 s');
  await page.getByTestId('moment').getByRole('button').click();
  await page.getByRole('button', { name: 'Show the event' }).click();
  await page.getByRole('application').press('w');
  await expect(page.getByRole('button', { name: 'Reset zoom' })).toBeVisible();
  const seen = await page.getByRole('application').getAttribute('aria-label');
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByTestId('link').inputValue();
  expect(link).toMatch(/view=timeline&clocks=vectors&window=[\d.-]+&events=\d+/);
  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByRole('application')).toHaveAttribute('aria-label', seen);
  // Both pages add stamps in steps.
  const stamps = (one) => one.locator('[data-clocks="vector"]').textContent();
  await expect(async () => expect(await stamps(other)).toBe(await stamps(page))).toPass();
  await other.getByRole('button', { name: 'Share' }).click();
  await expect(other.getByTestId('link')).toHaveValue(link);
});

test('Both has every lane and four faults in view, and a phone has the choice of clocks', async ({ page }) => {
  const faults = ['@1s..4s crash S4', '@2s..5s partition S1,S3/S2,S4,S5', '@2.5s..6s pause S2', '@3s..7s cut S1-S5'];
  await page.goto(`${linkOf(['raft duration=8s', ...faults], 3000)}&pane=both`);
  await known(page);
  const timeline = page.getByRole('region', { name: 'Timeline' });
  await expect(timeline.locator('[data-lane-fault]')).toHaveCount(4);
  const parts = timeline.locator('[data-process]');
  await expect(parts).toHaveCount(6);
  for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('[data-main-stage] [data-key="S5"]')).toBeInViewport();
  await page.setViewportSize({ width: 375, height: 667 });
  await showPane(page, 'Timeline');
  await page.getByRole('combobox', { name: /Logical clocks/ }).selectOption('lamport');
  await expect(page.locator('[data-clocks="lamport"]')).toBeAttached();
});

test('an arrow offers its message and its link, and the run stays paused', async ({ page }) => {
  await page.goto('./#/raft/start-up~moment=6&view=timeline');
  await expect(page.locator('[data-spotlight]')).toContainText('append');
  await expect.poll(() => time(page)).toBeGreaterThan(0);
  const at = await time(page);
  await page.locator('[data-spotlight] > path[stroke="var(--accent)"][fill="none"]').last().click({ force: true });
  await more(page);
  await expect(page.getByRole('button', { name: 'More faults on this link…' })).toBeVisible();
  await page.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page.locator('[data-spotlight] > path[stroke="var(--fault)"]').first()).toBeAttached();
  expect(await time(page)).toBe(at);
});

test('two pressed events get a verdict, and a near miss adds no event', async ({ page }) => {
  await page.goto('./#/topic/vector');
  await expect(page.getByTestId('moment')).toContainText('concurrent');
  const press = async (stamp: string, beside = 0) => {
    const { x, y, width, height } = await page.locator('[data-clocks]').getByText(stamp).boundingBox();
    await page.mouse.click(x + width + beside, y + height / 2);
  };
  await press('[0 0 1]', 80);
  await press('[0 0 1]', 14);
  await press('[1 0 0]');
  await expect(page.getByTestId('moment')).toContainText(
    '[0 0 1] at Process C and [1 0 0] at Process A are concurrent',
  );
  await expect(page.locator('[data-clocks]').getByText(/^\[\d \d \d\]$/)).toHaveCount(7);
  await expectClean(page);
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(page.getByTestId('moment')).not.toContainText('are concurrent');
});

test('steps by event keep the window until they reach its edge', async ({ page }) => {
  await page.goto('./#/raft/leader-crashes~moment=5&view=timeline');
  await expect(page.locator('[data-state-column]')).toContainText('3 of 5');
  await known(page);
  const shown = () => page.getByRole('application').getAttribute('aria-label');
  const before = await shown();
  await page.getByRole('button', { name: 'Next event' }).click({ clickCount: 2 });
  await expect(page.locator('[data-step]')).toBeAttached();
  expect(await shown()).toBe(before);
  // As many steps as the window has events must reach its edge.
  await page.getByRole('button', { name: 'Next event' }).click({ clickCount: Number(/(\d+) events/.exec(before)[1]) });
  await expect.poll(shown).not.toBe(before);
  await expect(page.getByRole('slider', { name: 'Playhead' })).toBeInViewport();
});

test('faults move no lane', async ({ page }) => {
  const lanesWith = async (faults: string[]) => {
    await page.goto(`${linkOf(['raft duration=4s', ...faults], 0)}&view=timeline`);
    await expect(page.locator('[data-fault]')).toHaveCount(faults.length);
    await expect(page.locator('[data-process]')).toHaveCount(6);
    await known(page);
    return page
      .locator('[data-process]')
      .evaluateAll((all) => all.map((one) => [one.textContent, one.getBoundingClientRect().y]));
  };
  const before = await lanesWith([]);
  expect(await lanesWith(['@1s partition S1,S3/S2,S4,S5', '@2s crash S4', '@2s pause S2'])).toEqual(before);
});

test('Both has the past on the left and the state once, on the right', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#/raft/leader-crashes~t=3166&view=timeline');
  await expect(page.locator('[data-state-column]')).toContainText('leader, term 2');
  await page.getByRole('radio', { name: 'Both' }).click();
  const [figure, timeline] = [page.getByTestId('figure'), page.getByRole('region', { name: 'Timeline' })];
  await expect(timeline).toContainText('vote?');
  await expect(figure).toContainText('leader');
  await expect(figure).not.toContainText('vote?');
  await expect(page.locator('[data-state-column]')).toHaveCount(0);
  expect((await timeline.boundingBox()).x).toBeLessThan((await figure.boundingBox()).x);
});
