import {
  CLUSTER,
  eventCount,
  expect,
  hash,
  hurried,
  inspect,
  known,
  leader,
  leaders,
  linkOf,
  onStage,
  open,
  openAndPlay,
  openAndPlaySlowly,
  openSettings,
  showFigure,
  showPane,
  siteMenu,
  test,
  time,
} from './lab.ts';
import { pageElsewhere } from './screen.ts';

test('a link opens its run at the start or at its moment, where it plays, pauses and steps', { tag: '@main' }, async ({
  page,
}) => {
  await page.goto(linkOf(CLUSTER));
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  expect(await time(page)).toBeLessThan(0.5);
  await open(page, CLUSTER);
  await expect(page.getByLabel('Title of the scenario')).toHaveValue('A cluster at work');
  await expect(leaders(page)).toHaveCount(1);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => time(page)).toBeGreaterThan(2.05);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const stopped = await time(page);
  await showPane(page, 'Timeline');
  await page.getByRole('button', { name: 'Next event' }).click();
  await expect.poll(() => time(page)).toBeGreaterThanOrEqual(stopped);
  await page.getByRole('button', { name: 'Previous event' }).click();
  await page.getByRole('button', { name: 'Previous event' }).click();
  await expect.poll(() => time(page)).toBeLessThanOrEqual(stopped);
});

test('a message in flight can be pressed while it moves, and dropped', { tag: '@main' }, async ({ page }) => {
  // The player hurries through routine, so these messages are the election's.
  await openAndPlaySlowly(page, CLUSTER, 159);
  const panel = page.getByRole('dialog', { name: /Controls of message/ });
  // A real press where a message is drawn now; it has moved on by the time the press arrives.
  await expect
    .poll(
      async () => {
        await page.keyboard.press('Escape');
        const place = await page.evaluate(() => {
          const box = document
            .querySelector('[data-key*="#1"][aria-label*="under way"]:not([visibility])')
            ?.getBoundingClientRect();
          return box === undefined ? undefined : { x: box.x + box.width / 2, y: box.y + box.height / 2 };
        });
        if (place === undefined) return false;
        await page.mouse.click(place.x, place.y);
        return panel.waitFor({ timeout: 1500 }).then(
          () => true,
          () => false,
        );
      },
      { timeout: 30_000 },
    )
    .toBe(true);
  await panel.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
});

test('a cut link ends arrows in crosses, and a paused leader is replaced in a later term', async ({ page }) => {
  await openAndPlaySlowly(page, CLUSTER);
  await showPane(page, 'Both');
  const first = await leader(page);
  const other = first === 'S1' ? 'S2' : 'S1';
  const [a, b] = [first, other].sort();
  await onStage(page, `${a}-${b}`).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Cut', exact: true }).click();
  await known(page);
  await expect(onStage(page, `${a}-${b}`)).toHaveAttribute('aria-label', /cut/);
  await expect(page.locator('[data-losses]')).not.toHaveAttribute('data-losses', '0');
  await page.keyboard.press('Escape');

  await onStage(page, first).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Pause', exact: true }).click();
  await known(page);
  await openSettings(page);
  await page.getByRole('button', { name: 'To the end' }).click();
  await expect(page.getByRole('button', { name: /^S\d, leader, term [2-9]/ }).first()).toBeVisible();
});

test('a text that does not parse changes nothing; a clock is skewed with the slider, and one undo takes it back', async ({
  page,
}) => {
  await open(page, CLUSTER);
  const before = await eventCount(page);
  await inspect(page, 'Scenario');
  await page.getByLabel('Scenario as text').fill('raft\n@1s explode S1');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(page.locator('#scenario-problems')).toContainText('line 2');
  await expect.poll(() => eventCount(page)).toBe(before);

  await onStage(page, 'S3').focus();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Clock', exact: true }).click();
  const slider = page.getByRole('slider', { name: 'Clock skew of S3' });
  await slider.focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
  await page.keyboard.press('Escape');
  await onStage(page, 'S3').focus();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Clock', exact: true }).click();
  await expect(page.getByRole('textbox', { name: 'Skew of S3 in ms' })).toHaveValue('10');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await expect(page.locator('[data-fault="0"]')).toHaveCount(0);
});

test('clock fields that open before the run is computed up to the playhead catch up with it', async ({ page }) => {
  await page.goto(linkOf(['raft duration=120s', '@119s skew S3 by=10ms', '@120s drift S3 ppm=50'], 120_000));
  await onStage(page, 'S3').press('Enter');
  await page.getByRole('button', { name: 'Clock', exact: true }).click();
  await expect(page.getByRole('textbox', { name: 'Skew of S3 in ms' })).toHaveValue('10');
  await expect(page.getByRole('textbox', { name: 'Drift of S3 in ppm' })).toHaveValue('50');
});

test('a dial of the protocol turns an option under the hand, and one undo takes it back', async ({ page }) => {
  await page.goto('./#/ping-heartbeat/short-timeout');
  await known(page);
  const before = await hash(page);
  const dial = page.getByRole('slider', { name: 'Timeout' });
  await expect(dial).toHaveAttribute('aria-valuetext', '130 ms');
  await dial.focus();
  for (let press = 0; press < 5; press += 1) await page.keyboard.press('ArrowRight');
  await expect(dial).toHaveAttribute('aria-valuetext', '155 ms');
  expect(await hash(page)).not.toBe(before);
  for (let press = 0; press < 5; press += 1) await page.getByRole('button', { name: 'Undo' }).first().click();
  await expect(dial).toHaveAttribute('aria-valuetext', '130 ms');
  expect(await hash(page)).toBe(before);
});

test('dragging a clip changes the run, which its link opens in a fresh browser, and undo brings the old one back', {
  tag: '@main',
}, async ({ page, browser }) => {
  await openAndPlaySlowly(page, [...CLUSTER, '@1.5s..2.5s partition S1,S2/S3,S4,S5']);
  const before = await hash(page);
  const clip = page.locator('[data-fault="0"]');
  // A hidden clip has a box too, in another place.
  await clip.hover();
  const box = await clip.boundingBox();
  if (box === null) throw new Error('the clip has no place');
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2 + 120, box.y + box.height / 2, { steps: 12 });
  await page.mouse.up();
  await known(page);
  const changed = await hash(page);
  expect(changed).not.toBe(before);

  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByTestId('link').inputValue();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Undo' }).first().click();
  expect(await hash(page)).toBe(before);

  // A second playing page would compete with the friend's for the processor.
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const friend = await pageElsewhere(browser);
  await friend.goto(link);
  await known(friend);
  expect(await hash(friend)).toBe(changed);
  await friend.close();
});

test('breaking a rule turns a claim red and points to the event', { tag: '@main' }, async ({ page }) => {
  await page.goto('./#/raft/forget-vote');
  await known(page);
  await expect(page.getByTestId('claims-summary')).toContainText('broken');
  await page.getByTestId('claims-summary').click();
  await page
    .getByRole('button', { name: /^Show / })
    .first()
    .click();
  await inspect(page, 'Rules');
  await page.getByText('Break a rule', { exact: true }).click();
  await page.getByRole('switch', { name: 'Forget the vote' }).click();
  await known(page);
  await expect(page.getByTestId('claims-summary')).toContainText('hold');
});

test('the keyboard alone opens, plays, steps, cuts and pauses', { tag: '@main' }, async ({ page }) => {
  await open(page, CLUSTER);
  await page.keyboard.press('k');
  await expect.poll(() => time(page)).toBeGreaterThan(2.02);
  await page.keyboard.press('k');
  const stopped = await time(page);
  await page.keyboard.press('.');
  await expect.poll(() => time(page)).toBeGreaterThanOrEqual(stopped);
  await onStage(page, 'S1').focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Controls of S1' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('p');
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
  await page.keyboard.press('x');
  await expect(page.locator('[data-fault="1"]')).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(page.locator('[data-fault="1"]')).toHaveCount(0);
});

/** One of each way to the page; what else can be wrong with a link is told without a browser. */
const BROKEN = [
  ['a line that says something unknown', '#v1/raft;@1s_explode_S1'],
  ['a damaged escape', '#v1/raft%E0%A4%A'],
  ['no run of that name', '#/raft/no-such-run'],
  ['nothing we know', '#what-is-this'],
] as const;

test('a broken link keeps the page alive and says what is wrong', async ({ page }) => {
  await open(page, CLUSTER);
  for (const [name, fragment] of BROKEN)
    await test.step(name, async () => {
      await page.goto(`./${fragment}`);
      await expect(page.getByRole('heading', { name: 'This link cannot be opened' })).toBeVisible();
      await expect(page.getByTestId('problems')).toContainText(/\w+ \w+/);
      await page.getByRole('button', { name: 'Back to my run' }).click();
      await expect(page.getByLabel('Title of the scenario')).toHaveValue('A cluster at work');
    });
});

test('an address that changes while the page is made is the one that opens', async ({ page }) => {
  const late = linkOf([...CLUSTER], 1500);
  await page.addInitScript((hash) => addEventListener('DOMContentLoaded', () => location.assign(hash)), late.slice(2));
  await page.goto('./#/gallery');
  await expect(page.getByTestId('time')).toHaveText('1.500 s');
});

test('a page that may keep nothing and copy nothing works all the same', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('denied', 'SecurityError');
      },
    });
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
  });
  await open(page, CLUSTER);
  await siteMenu(page, 'Theme');
  await page.keyboard.press('Escape');
  await onStage(page, 'S3').click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('x');
  await expect(page.locator('[data-fault="0"]')).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('button', { name: 'Copying is blocked: select the text and copy it' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.goto('./#/lesson/raft/electing-a-leader');
  await expect(page.getByRole('complementary', { name: 'Lesson: Electing a leader' })).toBeVisible();
});

test('the logs of 16 processes can all be reached, and stay at their end while they grow', async ({ page }) => {
  await openAndPlay(page, ['raft processes=16 duration=20s', '@500ms..20s every=20ms C1 write x'], 1500);
  await showFigure(page, 'Logs');
  const last = page.locator('[data-main-stage] [data-process="S16"]');
  await expect(last).toBeInViewport();
  const newest = async () => Number((await last.getAttribute('aria-label')).match(/(?<=x=)\d+/g)?.at(-1) ?? 0);
  const first = await newest();
  await hurried(page, () => expect.poll(newest).toBeGreaterThan(first + 3));
});
