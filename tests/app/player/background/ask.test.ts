import { expose } from 'comlink';
import { afterEach, expect, it, vi } from 'vitest';
import { FakeWorker } from '../../../support/fake-worker.ts';

const workers: FakeWorker[] = [];

afterEach(() => {
  for (const worker of workers.splice(0)) worker.terminate();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** A pool of one worker. The answer to `where` says who computed it. */
async function openPool() {
  const api = { start: vi.fn(), cancel: vi.fn(), answer: vi.fn((): unknown => 'worker') };
  class QuestionWorker extends FakeWorker {
    constructor() {
      super();
      expose(api, this.inside);
      workers.push(this);
    }
  }
  vi.stubGlobal('Worker', QuestionWorker);
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  vi.stubGlobal('dispatchEvent', () => {});
  vi.resetModules();
  const { ask } = await import('../../../../src/app/player/background/ask.ts');
  const { QUESTIONS } = await import('../../../../src/app/player/background/questions.ts');
  vi.spyOn(QUESTIONS, 'outcome').mockImplementation(function* () {
    yield;
    return 'page';
  });
  const where = (signal = new AbortController().signal) => ask({}, 'outcome', {}, { signal });
  return { api, where, warn: vi.spyOn(console, 'warn').mockImplementation(() => {}) };
}

const crash = () => workers.at(-1)?.dispatchEvent(new Event('error'));
const reject = () => Promise.reject(new Error('a module is out of reach'));

it.each([
  ['crashes', 'answer', crash],
  ['cannot start', 'start', reject],
  ['cannot load a protocol', 'answer', reject],
])('replaces a worker that %s, and says so', async (_, method, failure) => {
  const { api, where, warn } = await openPool();
  api[method].mockImplementationOnce(failure);
  expect([await where(), await where(), await where()]).toEqual(['page', 'worker', 'worker']);
  expect(workers.map(({ isRunning }) => isRunning)).toEqual([false, true]);
  expect(warn).toHaveBeenCalledOnce();
});

it('replaces each worker that crashes between two questions', async () => {
  const { where } = await openPool();
  for (let round = 0; round < 5; round += 1) {
    expect(await where()).toBe('worker');
    crash();
  }
});

it('keeps the worker of a cancelled question', async () => {
  const { where } = await openPool();
  await expect(where(AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' });
  expect([await where(), workers.length]).toEqual(['worker', 1]);
});

it('starts no workers for a while if all of them fail', async () => {
  const { api, where } = await openPool();
  api.start.mockImplementation(reject);
  for (let round = 0; round < 10; round += 1) expect(await where()).toBe('page');
  expect(workers.length).toBe(3);
  api.start.mockReset();
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
  expect(await where()).toBe('worker');
});
