import { afterEach, expect, it, vi } from 'vitest';
import { savedWorkCannotBeRead } from '../../../../src/strings/en/shell.ts';
import { openPage } from '../../../support/open-page.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each(['open', 'get'])('a database that never answers %s gives a message, and is asked again', async (call) => {
  const page = await openPage();
  const { currentPage } = await import('../../../../src/app/document/open/open.ts');
  const { saveRunRecord } = await import('../../../../src/app/document/saving/runs-database.ts');
  const spy = call === 'open' ? vi.spyOn(indexedDB, 'open') : vi.spyOn(IDBObjectStore.prototype, 'get');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  for (const link of ['#/lesson/yours/a', '#/write/yours/a', '#/yours/a']) {
    const asked = new Promise<void>((resolve) =>
      spy.mockImplementation(() => {
        resolve();
        return new IDBOpenDBRequest();
      }),
    );
    const visit = page.visit(link);
    await asked;
    await vi.advanceTimersByTimeAsync(10_000);
    await visit;
    expect(currentPage()).toMatchObject({ hash: link, failure: { problems: [{ message: savedWorkCannotBeRead }] } });
  }
  vi.useRealTimers();
  spy.mockRestore();
  await saveRunRecord(
    { id: 'a', title: 'A', text: 'lesson: A\n---\nrun: raft/start-up\nB', version: 1, at: 0, edited: 0 },
    0,
  );
  expect(await page.visit('#/lesson/yours/a')).toBe('workbench');
});
