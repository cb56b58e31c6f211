/** Links that a release made open the same runs on today's page. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { openPage } from '../support/open-page.ts';
import { released } from './released.ts';

type Links = Record<'plain' | 'code' | 'lesson' | 'compare' | 'embed', { link: string; [expected: string]: unknown }[]>;

const links: Links = JSON.parse(released('links.json'));
let page: Awaited<ReturnType<typeof openPage>>;

afterAll(() => void vi.unstubAllGlobals());

/** Our lessons were rewritten once before their steps had lasting ids. Links to them open what they did in 32509217. */
const rewritten = JSON.parse(released('32509217/lesson-links.json'));

describe('a released link', () => {
  beforeAll(async () => {
    page = await openPage();
  });

  it.each([...links.plain, ...links.code])('opens its run: %#', async ({ link, hash, events, verdicts }) => {
    expect(await page.visit(link)).toBe('workbench');
    expect(page.outcome()).toMatchObject({ hash, events, verdicts });
  });

  it.each(links.lesson.map((one) => ({ ...one, ...rewritten[one.link] })))(
    'opens the lesson $title',
    async ({ link, title, steps, firstRun }) => {
      expect(await page.visit(link)).toBe('workbench');
      expect(page.lesson()?.lesson.title).toBe(title);
      expect(page.lesson()?.lesson.steps.length).toBe(steps);
      expect(page.outcome()).toMatchObject(firstRun);
    },
  );

  it.each(links.compare)('opens two runs side by side: %#', async ({ link, hashes }) => {
    expect(await page.visit(link)).toBe('compare');
    const { useCompared } = await import('../../src/app/tools/compare/compare.ts');
    const sides = useCompared.getState().store?.getState();
    expect(sides && [sides.left, sides.right].map((side) => page.outcomeOf(side).hash)).toEqual(hashes);
  });
});

describe('a released link in a frame', () => {
  beforeAll(async () => {
    page = await openPage({}, '?embed');
  });

  it.each(links.embed)('opens its run: %#', async ({ link, hash }) => {
    expect(await page.visit(link)).toBe('workbench');
    expect(page.outcome().hash).toBe(rewritten[link.replace('?embed', '')]?.firstRun.hash ?? hash);
  });
});
