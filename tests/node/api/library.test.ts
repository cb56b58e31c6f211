import { describe, expect, it } from 'vitest';
import { checkHistory, explore, InputError, simulate, toLink, verify } from '../../../src/node/api/index.ts';
import { lightcone } from '../cli/lightcone.ts';

const TEXT = 'raft duration=1s\n@500ms C1 write x=1\n@700ms C1 read x';
const FORGETFUL = 'raft processes=3 clients=0\nbreak forget-vote';

const printed = (args: readonly string[], input: string) => JSON.parse(lightcone(args, input).stdout);

describe('the library', () => {
  it('returns what the commands print', async () => {
    const trace = await simulate(TEXT, { until: 900 });
    expect(trace).toEqual(printed(['simulate', '-', '--until=900'], TEXT));
    expect(await checkHistory(trace, { model: 'linearizable' })).toEqual(
      printed(['check-history', '-', '--model=linearizable'], JSON.stringify(trace)),
    );
    expect(await explore(TEXT, { find: 'split-vote', seeds: [3, 90], shard: [2, 2], kinds: ['crash', 'cut'] })).toEqual(
      printed(
        ['explore', '-', '--find=split-vote', '--seeds=3-90', '--shard=2/2', '--kinds=crash,cut', '--json'],
        TEXT,
      ),
    );
    expect(await verify(FORGETFUL, { timeouts: 1 })).toEqual({
      ...printed(['verify', '-', '--timeouts=1', '--workers=1'], FORGETFUL),
      statesPerSecond: expect.any(Number),
    });
    expect(`${await toLink(TEXT)}\n`).toBe(lightcone(['link', '-'], TEXT).stdout);
  });

  it('takes a scenario in every form', async () => {
    const { hash, scenario } = await simulate(TEXT);
    const link = await toLink(scenario, { base: 'https://lab.example/course/?lang=es#/gallery' });
    expect(link).toMatch(/^https:\/\/lab\.example\/course\/\?lang=es#v1\//);
    for (const form of [scenario, JSON.stringify(scenario), link, `Look at this:\n${link}\n`])
      expect((await simulate(form)).hash).toBe(hash);
  });

  it('keeps the moment at which a link opens', async () => {
    expect(await toLink('#v1/raft~t=1500')).toContain('~t=1500');
  });

  it('reports warnings and progress to the caller, and null where nothing is found', async () => {
    const [warnings, progress] = [[], []];
    const found = await explore('raft duration=300ms\n@100ms C1 write x=1,y=2', {
      ...{ find: 'election-safety', seeds: '1-2', faults: 0 },
      onWarning: (warning) => warnings.push(warning),
      onProgress: (step) => progress.push(step),
    });
    expect(found).toBeNull();
    expect(warnings).toMatchObject([{ line: 2 }]);
    expect(progress).toEqual([1, 2].map((tried) => ({ phase: 'searching', tried, total: 2 })));
  });

  it.each([
    [() => simulate('raft\n@1s crash S9'), { line: 2, path: 'faults[0].process' }],
    [() => simulate({ version: 1, protocol: 'raft', seed: -1 }), { path: 'seed' }],
    [() => simulate(undefined), { message: 'a scenario is text or JSON, not undefined' }],
    [() => simulate(Buffer.from(TEXT)), { message: expect.stringContaining('not bytes') }],
    [() => verify(TEXT, { crash: 1 }), { path: 'crash' }],
    [() => verify(TEXT, { timeouts: 1.5 }), { path: 'timeouts' }],
    [() => verify(TEXT, { atEnd: 'yes' }), { path: 'atEnd' }],
    [() => explore(TEXT), { path: 'find' }],
    [() => checkHistory([]), { path: 'model' }],
    [() => checkHistory([{ op: 'fly' }], { model: 'eventual' }), { message: expect.stringContaining('[0]') }],
    [() => toLink(TEXT, { base: 'localhost:4173' }), { path: 'base' }],
    [() => toLink(`raft\n${'@1s C1 write x=123456789\n'.repeat(900)}`), { message: expect.stringContaining('16 KiB') }],
  ])('rejects bad input with its problems: %#', async (call, problem) => {
    const error = await call().catch((thrown) => thrown);
    expect(error).toBeInstanceOf(InputError);
    expect(error.problems).toMatchObject([problem]);
  });
});
