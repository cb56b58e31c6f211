import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { compareAddress } from '../../../../src/app/base/addresses/compare-address.ts';
import { createTab, lookAt } from '../../../support/fake-tab.ts';
import { runText } from '../../../support/gallery-run.ts';

vi.mock('../../../../src/app/pages/compare/compare-page.tsx', () => ({}));

beforeEach(() => lookAt(createTab(new Set())));
afterEach(() => void vi.unstubAllGlobals());

it('puts the run before the edits beside the one in hand, as they are computed, under an address that brings both back', async () => {
  const { session } = await import('../../../../src/app/document/session/session.ts');
  const { compare } = await import('../../../../src/app/tools/commands/commands.ts');
  const { sideLink } = await import('../../../../src/app/player/picture/old-and-new.tsx');
  const { readCompared, useCompared } = await import('../../../../src/app/tools/compare/compare.ts');
  const { scenario, protocol } = runText('raft seed=1 duration=1s');
  const computed = () => {
    session.compute(scenario.duration, Number.POSITIVE_INFINITY);
    return session.getState().simulation;
  };
  session.open(scenario, protocol);
  const before = computed();
  session.edit((old) => ({ ...old, seed: 2 }), 'seed');
  const now = computed();
  session.seek(400_000);
  session.play();

  compare();
  const address = compareAddress(sideLink(before), sideLink(now));
  (await readCompared(address))();
  const shown = () => useCompared.getState().store?.getState();
  expect(shown()?.left).toBe(before);
  expect(shown()?.right).toBe(now);
  expect(session.getState().playing).toBe(false);

  session.open({ ...scenario, seed: 3 }, protocol);
  useCompared.setState({ store: undefined });
  expect((await readCompared(address))()).toEqual([]);
  expect(shown()).toMatchObject({ left: { scenario: { seed: 1 } }, right: { scenario: { seed: 2 } }, cursor: 400_000 });
});

it('offers each gallery run its counterpart first, and never itself', async () => {
  const { offeredRuns } = await import('../../../../src/app/tools/compare/offered-runs.ts');
  const { openGalleryRun } = await import('../../../../src/app/document/catalog/gallery-runs.ts');
  const { contents } = await import('../../../../src/teach/contents.ts');
  for (const { id, runs } of contents.protocols)
    for (const { path } of runs) {
      const opened = openGalleryRun(id, path);
      const sides = offeredRuns(opened, '').map(({ side }) => side);
      expect(sides).not.toContain(`${id}/${path}`);
      if (opened.run.beside) expect.soft(sides[0]).toBe(opened.run.beside);
    }
});
