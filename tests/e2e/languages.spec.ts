/** The lab speaks the reader's language, and loads that one alone (docs/dev/adr/languages.md). */
import { readFileSync } from 'node:fs';
import { expect, known, linkOf, onStage, test, time } from './lab.ts';

test.describe('for a browser that prefers Spanish', () => {
  test.use({ locale: 'es-MX' });

  test('the lab and a finding are in Spanish, and a protocol without a translation is marked as English', async ({
    page,
  }) => {
    await page.goto('./#/raft/forget-vote');
    await expect(page.getByRole('button', { name: 'Herramientas' })).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('lang', 'es');
    await page.getByTestId('claims-summary').click();
    await expect(page.getByText('S1 y S2 fueron elegidos en el mismo mandato').first()).toBeVisible();
    await expect(page.getByText('en inglés')).toHaveCount(0);
    await page.getByRole('button', { name: 'Cerrar el inspector' }).click();
    await page.goto('./#/topic/tcp-flow');
    await expect(page.locator('main p[lang="en"]').getByText('en inglés')).toBeVisible();
    await page.goto('./#v1/tcp-flow');
    await expect(page.locator('[data-aside]').getByText('en inglés').filter({ visible: true })).toBeVisible();
    await expect(page.getByTestId('moment')).toHaveAttribute('lang', 'en');
  });

  test('the notices of an edit are translated, and a message of the parser is marked', async ({ page }) => {
    await page.goto(linkOf(['raft duration=2s'], 1000));
    await known(page);
    await onStage(page, 'S2').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Hacer caer', exact: true }).click();
    await expect(page.locator('[aria-live]', { hasText: 'Ejecución recalculada desde' })).toBeAttached();
    await page.getByRole('button', { name: 'Deshacer', exact: true }).click();
    await expect(page.locator('aside', { hasText: 'Deshecho: ' })).toBeVisible();
    await page.goto('./#v1/raft;@1s_explode_S1');
    await expect(page.getByRole('listitem').filter({ hasText: 'explode' })).toContainText('(en inglés)');
  });

  test('lessons, topics and questions load their translations, or are marked as English', async ({ page }) => {
    await page.goto('./#/lesson/raft/electing-a-leader');
    await expect(page.getByRole('heading', { name: 'Elegir un líder' })).toBeVisible();

    await page.goto('./#/lesson/tcp-flow/closed-window');
    await expect(page.getByRole('banner').getByText('en inglés')).toBeVisible();
    await expect(page.locator('[data-step-text]')).toHaveAttribute('lang', 'en');

    await page.goto('./#/topic/links');
    await expect(page.getByRole('heading', { name: 'Enlaces', level: 1 })).toBeVisible();
    await expect(
      page.getByRole('link', { name: 'Los enlaces fiables lo entregan todo, en orden' }).first(),
    ).toBeVisible();

    // From a protocol’s folder, and from the retired ones.
    await page.goto('./#/practice/raft/election');
    await expect(page.getByRole('link', { name: 'Conceder un voto' })).toBeVisible();
    await expect(page.getByText('votos hasta ahora').first()).toBeAttached();
    await page.goto('./#/practice/vector');
    await expect(page.getByRole('link', { name: '¿Pueden darse estos vectores?' })).toBeVisible();
  });

  test('the stage is exported as well-formed SVG, though a value has a control character', async ({ page }) => {
    const lines = ['raft duration=2s', '@1s C1 write x="a\\u0007"'];
    await page.goto(`${linkOf(lines, 1001)}&view=cluster`);
    await known(page);
    await page.getByRole('button', { name: 'Compartir' }).click();
    await page.getByRole('tab', { name: 'Imagen' }).click();
    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name: /SVG/ }).first().click();
    const svg = readFileSync(await (await saving).path(), 'utf8');
    expect(svg).toContain('>S1<');
    expect(svg).toContain('a\ufffd');
    const read = (text: string) => new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror');
    expect(await page.evaluate(read, svg)).toBeNull();
  });

  test('an address that asks for English gets it', async ({ page }) => {
    await page.goto('./?lang=en#/raft/start-up');
    await expect(page.getByRole('button', { name: 'Tools' })).toBeVisible();
  });
});

test('another language is chosen by hand while a run plays, which goes on where it was', async ({ page }) => {
  await page.goto('./#/raft/leader-crashes');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Menu' }).click();
  const before = await time(page);
  await page.getByRole('menuitemradio', { name: 'Español' }).click();
  await expect(page.getByRole('button', { name: 'Pausar', exact: true })).toBeVisible();
  await expect.poll(() => time(page)).toBeGreaterThanOrEqual(before);
  expect(new URL(page.url()).search).toBe('');
  await page.reload();
  await expect(page.getByRole('button', { name: 'Herramientas' })).toBeVisible();
});

test('in Chinese, the result of an edit has Chinese punctuation', async ({ page }) => {
  await page.goto('./?lang=zh#/topic/raft');
  await known(page);
  await page.getByRole('button', { name: '让领导者崩溃', exact: true }).click();
  await page.getByRole('button', { name: '跳到结果' }).click();
  const answer = page.locator('[data-whole-answer]');
  await expect(answer.getByTestId('effect-row')).toContainText('。这次修改之前：');
  expect(await answer.innerText()).not.toMatch(/[.,:;](?!\d)| – /);
});
