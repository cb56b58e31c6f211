import { expect, it, vi } from 'vitest';
import { createTab, lookAt } from '../support/fake-tab.ts';

it('a recording without bytes is refused with a sentence', async ({ onTestFinished }) => {
  onTestFinished(() => void vi.unstubAllGlobals());
  lookAt(createTab(new Set()));
  const { filmOf } = await import('../../src/app/dialogs/stage-video.ts');
  expect(() => filmOf([new Blob([])], 'video/mp4')).toThrow('recorded an empty video');
  expect(filmOf([new Blob(['frame'])], 'video/mp4').size).toBe(5);
});
