import { expect, it, vi } from 'vitest';
import { derived } from '../../src/scheduling/derived.ts';

const run = {};
const settled = () => new Promise((resolve) => setImmediate(resolve));

function setUp() {
  const jobs = [];
  const resultOf = derived((job) => new Promise((resolve, reject) => jobs.push({ ...job, resolve, reject })));
  return { jobs, resultOf, result: resultOf(run, 'crash') };
}

it('computes once for all readers, and keeps a finished result', async () => {
  const { jobs, resultOf, result } = setUp();
  expect(jobs).toHaveLength(0);
  const readers = [vi.fn(), vi.fn()];
  const leaves = readers.map((reader) => resultOf(run, 'crash').subscribe(reader));
  jobs[0].onPartial('half');
  expect(result.read()).toBe('half');
  jobs[0].resolve('whole');
  await settled();
  jobs[0].onPartial('late');
  for (const reader of readers) expect(reader).toHaveBeenCalledTimes(2);
  for (const leave of leaves) leave();
  await settled();
  result.subscribe(() => {});
  expect([jobs.length, result.read()]).toEqual([1, 'whole']);
  expect([resultOf(run, 'pause').read(), resultOf({}, 'crash').read()]).toEqual([undefined, undefined]);
});

it('cancels after the last reader, unless another takes its place', async () => {
  const { jobs, result } = setUp();
  result.subscribe(() => {})();
  const leave = result.subscribe(() => {});
  await settled();
  expect(jobs.map(({ signal }) => signal.aborted)).toEqual([false]);
  leave();
  await settled();
  result.subscribe(() => {});
  jobs[0].resolve('stale');
  await settled();
  expect(jobs.map(({ signal }) => signal.aborted)).toEqual([true, false]);
  expect(result.read()).toBeUndefined();
});

it('throws a failure at its readers, and tries again for a later one', async () => {
  const { jobs, result } = setUp();
  const leave = result.subscribe(() => {});
  jobs[0].reject(new Error('no file'));
  await settled();
  expect(result.read).toThrow('no file');
  leave();
  await settled();
  result.subscribe(() => {});
  expect([jobs.length, result.read()]).toEqual([2, undefined]);
});
