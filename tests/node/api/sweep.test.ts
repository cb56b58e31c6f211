import { expect, it } from 'vitest';
import { textWithRolesAndConditions } from '../../../src/core/sim/define/runs.ts';
import { simulate, sweep } from '../../../src/node/api/index.ts';
import { galleryRunOf, openScenario } from '../../../src/node/api/open-scenario.ts';

const RAFT = 'raft processes=3 duration=400ms';

it('gives a row for each value and seed, with the value of that very run', async () => {
  const expected = [];
  for (const loss of ['0%', '100%'])
    for (const seed of [7, 8]) {
      const { events } = await simulate(`${RAFT} seed=${seed}\nnetwork loss=${loss}`);
      const elected = events.find((event) => event.detail?.role === 'leader');
      expected.push({ settings: { loss }, seed, value: elected ? elected.at / 1000 : null, beside: false });
    }
  const progress = [];
  const { rows, summaries } = await sweep(RAFT, {
    ...{ vary: { loss: ['0%', '100%'] }, seeds: [7, 8], measure: 'first-leader', beside: 'broken' },
    onProgress: (step) => progress.push(step),
  });
  expect(rows).toEqual(expected);
  expect(summaries[0].value).toBeCloseTo((rows[0].value + rows[1].value) / 2);
  expect(summaries[1]).toMatchObject({ statistic: 'median', value: null, runs: 2, unfinished: 2 });
  expect(progress.at(-1)).toEqual({ done: 4, total: 4 });
});

it('takes its defaults from the scenario, and without any varies only the seed', async () => {
  const plotted = `${RAFT}\nplot measure=broken beside=broken seeds=1\nvary loss 5%`;
  expect((await sweep(plotted)).rows).toEqual([{ settings: { loss: '5%' }, seed: 1, value: false, beside: false }]);
  expect((await sweep(plotted, { vary: { processes: [2] }, measure: 'messages > 0' })).rows).toEqual([
    { settings: { processes: '2' }, seed: 1, value: true },
  ]);
  expect((await sweep(RAFT, { seeds: '0-0' })).rows).toEqual([{ settings: {}, seed: 0, value: expect.any(Number) }]);
});

it('runs a gallery path as the page opens it', async () => {
  const path = '#/raft/leader-crashes';
  const options = { seeds: '1-3', measure: 'new-leader' };
  const result = await sweep(path, options);
  expect(result).toEqual(await sweep(textWithRolesAndConditions(galleryRunOf(await openScenario(path))), options));
  expect(result.rows.map(({ value }) => value)).not.toContain(null);
});

it.each([
  [{ vary: ['loss'] }, 'vary takes NAME=VALUE'],
  [{ vary: { loss: [] } }, 'one or more'],
  [{ vary: ['loss=1%', 'loss=200%'] }, 'loss=200%: '],
  [{ vary: ['loss=1%,2%'] }, 'repeat loss=VALUE for each'],
  [{ vary: ['__proto__=1'] }, 'not a setting'],
  [{ measure: 'first-leadr' }, 'first-leader'],
  [{ beside: '' }, 'beside takes'],
  [{ seeds: '1-200001' }, 'the limit is 200,000'],
  [{ seeds: '1-4000000000', shard: '1/100000' }, 'the limit is 1,000,000'],
])('refuses %j before any run', async (options, message) => {
  await expect(sweep(RAFT, { ...options, onProgress: expect.unreachable })).rejects.toMatchObject({
    name: 'InputError',
    message: expect.stringContaining(message),
  });
});
