import 'fake-indexeddb/auto';
import { setTimeout as sleep } from 'node:timers/promises';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, expect, it, vi } from 'vitest';

const RUN = { id: 'a', title: 'A', text: 'raft', version: 1, at: 0, edited: 0, revision: 1 };
const unhandled = vi.fn();

afterEach(() => {
  process.off('unhandledRejection', unhandled.mockClear());
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each([
  ['saveRunRecord', 'put', IDBObjectStore, [RUN, 0]],
  ['saveRunRecord', 'count', IDBObjectStore, [RUN, 0]],
  ['addRuns', 'put', IDBObjectStore, [[RUN]]],
  ['deleteRun', 'delete', IDBObjectStore, ['a']],
  ['findRun', 'get', IDBObjectStore, ['a']],
  ['findRun', 'openCursor', IDBIndex, []],
  ['allRuns', 'getAll', IDBIndex, []],
  ['allRuns', 'createIndex', IDBObjectStore, []],
])('%s reports a failed %s to its caller alone, and works again', async (name, method, { prototype }, input) => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('navigator', {});
  vi.resetModules();
  const database = await import('../../../../src/app/document/saving/runs-database.ts');
  process.on('unhandledRejection', unhandled);
  const original = prototype[method];
  vi.spyOn(prototype, method).mockImplementationOnce(function (...values) {
    const request = original.apply(this, values);
    (this.objectStore ?? this).transaction.abort();
    return request;
  });
  await expect(database[name](...input)).rejects.toMatchObject({ name: 'AbortError' });
  await database[name](...input);
  await sleep();
  expect(unhandled).not.toHaveBeenCalled();
});
