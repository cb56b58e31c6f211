import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTab, lookAt } from '../../../support/fake-tab.ts';
import { runText } from '../../../support/gallery-run.ts';

vi.mock('../../../../src/app/pages/compare/compare-page.tsx', () => ({}));

beforeEach(() => lookAt(createTab(new Set())));
afterEach(() => void vi.unstubAllGlobals());

it('puts the run before the edits beside the one in hand, as they are computed, under an address that brings both back', async () => {
  const { session } = await import('../../../../src/app/document/session/session.ts');
  const { openCompare } = await import('../../../../src/app/tools/compare/open-compare.ts');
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
  session.setState({ cursor: 400_000, playing: true });

  openCompare();
  const shown = () => useCompared.getState().store?.getState();
  expect(shown()?.left).toBe(before);
  expect(shown()?.right).toBe(now);
  expect(session.getState().playing).toBe(false);

  useCompared.setState({ store: undefined });
  expect((await readCompared(location.hash))()).toEqual([]);
  expect(shown()).toMatchObject({ left: { scenario: { seed: 1 } }, right: { scenario: { seed: 2 } }, cursor: 400_000 });
});
