import { expect, it } from 'vitest';
import { readRun } from '../../../src/interop/find-runs.ts';
import { checkHistory } from '../../../src/node/api/index.ts';

const RESULTS = '{:linear {:valid? true, :model {:value 5}, :final-paths (), :configs ()}, :valid? true}';
const WRITE = `{:process 0, :type :invoke, :f :write, :value [0 5]}
{:process 0, :type :ok, :f :write, :value [0 5]}\n`;
const readOf = (value: string, key = 0) => `{:process 1, :type :invoke, :f :read, :value [${key} nil]}
{:process 1, :type :ok, :f :read, :value [${key} ${value}]}\n`;

it.each([
  [true, WRITE + readOf('nil')],
  [true, WRITE.replaceAll('5', 'nil') + WRITE + readOf('nil')],
  [false, WRITE + readOf('5')],
  [false, readOf('nil') + WRITE],
  [false, WRITE + readOf('nil', 1)],
])('explains Knossos’s reads of nil only where they can matter: %s', async (isNoted, history) => {
  const file = (source: string) => ({ source, path: '', size: source.length });
  const run = { name: '', files: [file(history)], results: file(RESULTS), log: undefined };
  const { value } = await readRun(run, async (text) => ({ ok: true, value: text }), {});
  expect(value.notes.join().includes('accepts a read of nil')).toBe(isNoted);
});

it('does not let a numeric key sound like a value', async () => {
  expect(await checkHistory(WRITE + readOf('nil'), { model: 'linearizable' })).toMatchObject({
    verdict: 'violated',
    message: expect.stringContaining('C1 reads key 0 as never written'),
  });
});
