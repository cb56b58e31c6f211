/** Unapplied scenario text and unfinished code both outlast a reload, each under its own key. */
import { afterEach, expect, it, vi } from 'vitest';
import { createTab, lookAt } from '../../../support/fake-tab.ts';

afterEach(() => void vi.unstubAllGlobals());

async function reload() {
  vi.resetModules();
  return {
    ...(await import('../../../../src/app/tools/scenario/typed-text.ts')),
    ...(await import('../../../../src/app/tools/scenario/unfinished.ts')),
  };
}

it('keeps an invalid text and unfinished code side by side', async () => {
  lookAt(createTab(new Set()));
  const before = await reload();
  before.saveCodeDraft('code', 'cod');
  before.typeText('raft oops', 'raft');
  const after = await reload();
  expect(after.codeDraftFor('code')).toBe('cod');
  expect(after.useTyped.getState().aside).toEqual(['raft oops']);
});

it.each([
  ['raft oops', undefined, ['raft oops']],
  ['{"code":"code","typed":"cod"}', 'cod', []],
])('takes up what an earlier release kept: %s', async (stored, code, texts) => {
  lookAt(createTab(new Set()));
  sessionStorage.setItem('lightcone.typed', stored);
  const page = await reload();
  expect(page.useTyped.getState().aside).toEqual(texts);
  expect(page.codeDraftFor('code')).toBe(code);
});
