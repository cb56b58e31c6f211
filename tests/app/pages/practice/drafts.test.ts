import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { FakeStorage } from '../../../support/fake-tab.ts';

beforeEach(() => void vi.stubGlobal('sessionStorage', new FakeStorage()));
afterEach(() => void vi.unstubAllGlobals());

function reload() {
  vi.resetModules();
  return import('../../../../src/app/pages/practice/drafts.ts');
}

it('keeps the latest drafts over a reload', async () => {
  const { keepDraft, MAX_DRAFTS } = await reload();
  for (let number = 0; number <= MAX_DRAFTS; number++) keepDraft(`q${number}`, ['', '2']);
  expect(['q0', 'q1'].map((await reload()).readDraft)).toEqual([[], ['', '2']]);
});

it.each(['{', '7', '[["q",[1]]]'])('ignores the damaged drafts %s', async (text) => {
  sessionStorage.setItem('lightcone.practice-drafts.v1', text);
  expect((await reload()).readDraft('q')).toEqual([]);
});

it('keeps a draft in memory where storage is forbidden', async () => {
  vi.stubGlobal('sessionStorage', undefined);
  const { keepDraft, readDraft } = await reload();
  keepDraft('q', ['1']);
  expect(readDraft('q')).toEqual(['1']);
});
