import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { pageNotLoaded } from '#strings/shell.ts';
import { createTab, lookAt } from '../support/fake-tab.ts';

beforeEach(() => lookAt(createTab(new Set())));
afterEach(() => void vi.unstubAllGlobals());

async function fetchedBy(fetchActions: () => object) {
  vi.resetModules();
  vi.doMock('../../src/app/popover/fault-actions.ts', fetchActions);
  const { session } = await import('../../src/app/shell/session.ts');
  const { withFaults } = await import('../../src/app/shell/with-faults.ts');
  return { withFaults, tell: vi.spyOn(session, 'tell') };
}

it('does in order what was pressed before the code came, and later presses at once', async () => {
  const { withFaults } = await fetchedBy(() => ({}));
  const done: string[] = [];
  withFaults(() => done.push('crash'));
  withFaults(() => done.push('pause'));
  expect(done).toEqual([]);
  await vi.dynamicImportSettled();
  withFaults(() => done.push('skew'));
  expect(done).toEqual(['crash', 'pause', 'skew']);
});

it('says so where the code does not come', async () => {
  const { withFaults, tell } = await fetchedBy(() => {
    throw new Error('offline');
  });
  const act = vi.fn();
  withFaults(act);
  await vi.dynamicImportSettled();
  expect(tell).toHaveBeenCalledWith(pageNotLoaded);
  expect(act).not.toHaveBeenCalled();
});
