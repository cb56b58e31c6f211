/** The parts of `lightcone test` that need no process: flags, the summary, and shrinking. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { MISTAKE_KINDS } from '../../../src/analysis/programs/mistake.ts';
import { runVirtual } from '../../../src/analysis/programs/run-virtual.ts';
import { shrinkTest, type Trial } from '../../../src/analysis/programs/shrink-test.ts';
import { hashOf } from '../../../src/analysis/programs/tape-file.ts';
import { commandFor } from '../../../src/analysis/programs/test-flags.ts';
import { parseArguments } from '../../../src/node/cli/arguments.ts';
import { FLAGS } from '../../../src/node/cli/test/flags.ts';
import { readPlan } from '../../../src/node/cli/test/plan.ts';
import { jsonOf, summaryOf } from '../../../src/node/cli/test/report.ts';
import { checkOut } from '../../../src/node/cli/test/tape-output.ts';
import { inProcess } from '../../analysis/programs/in-process.ts';

async function plan(line: string) {
  const words = [...line.replace(/^(lightcone )?test /, '').matchAll(/'([^']*)'|\S+/g)].map(
    ([word, quoted]) => quoted ?? word,
  );
  const notes: string[] = [];
  return { ...(await readPlan(parseArguments(words, FLAGS), (text) => notes.push(text))), notes };
}

describe('the flags', () => {
  it('of every command in the manual are taken without a note, and can be printed again', async () => {
    const text = ['gossip-glomers', 'testing-programs'].map((page) => readFileSync(`docs/${page}.md`, 'utf8')).join();
    const lines = text.match(/^lightcone test .*/gm) ?? [];
    expect(lines.length).toBeGreaterThan(12);
    for (const line of lines) {
      const first = await plan(line);
      expect(first.notes).toEqual([]);
      expect((await plan(commandFor(first, first))).settings).toEqual(first.settings);
    }
  });

  it.each([
    ['--node-count=3 --concurrency=2n', { settings: { nodeCount: 3, concurrency: 6 }, notes: [] }],
    [
      '--nemesis partition,kill --nemesis-interval 1/2',
      { settings: { nemesis: ['partition', 'kill'], nemesisInterval: 0.5 } },
    ],
    ['--nodes a,b -n c -n d', { settings: { nodeCount: 4 }, notes: [expect.stringContaining('n0')] }],
    ['--no-ssh --test-count 3', { seeds: 3, notes: [expect.stringContaining('--no-ssh has no effect')] }],
    ['–-nemesis partition', { settings: { nemesis: ['partition'] }, args: [] }],
    ['loose -- --rate -1', { args: ['loose', '--rate', '-1'], notes: [expect.stringContaining('"loose"')] }],
  ])('are read: %s', async (flags, expected) => {
    expect(await plan(`-w echo --bin x ${flags}`)).toMatchObject(expected);
  });

  it.each([
    ['--node-cuont=3', 'did you mean --node-count?'],
    ['-nemesis partition', 'did you mean --nemesis?'],
    ['--nemesis partitions', 'takes partition, kill, pause'],
    ['--rate fast', '--rate must be a number'],
    ['--rate=', '--rate must be a number'],
    ['--node-count 0', '--node-count must be a number from 1'],
    ['--concurrency 2x', '2n'],
    ['--availability 99', 'total or a number'],
    ['--consistency-models read-commited', 'read-committed'],
    ["--faults '@1s crash n9'", '"n9" is not a node'],
    ['--faults partition', 'is not a fault such as'],
  ])('are refused: %s', async (flags, message) => {
    await expect(plan(`-w echo --bin x ${flags}`)).rejects.toThrow(message);
  });

  it('carry faults there and back', async () => {
    const faults =
      '@1s..2s cut n0->n1; @1s degrade n0-n1 loss=50% delay=1..2ms; @2s..3s crash n2; @0s delay n0-n1.1 by=5ms';
    const first = await plan(`--bin x --faults '${faults}'`);
    expect(first.faults).toMatchObject([
      { bothWays: false, until: 2e6 },
      { loss: 0.5, delay: [1000, 2000] },
      { at: 2e6 },
      { by: 5000 },
    ]);
    expect((await plan(commandFor(first, first))).faults).toEqual(first.faults);
  });

  it('name a tape that can be written, and that is not the program', () => {
    expect(() => checkOut('no/such/run.tape', 'x')).toThrow('cannot be written');
    expect(() => checkOut('package.json', './package.json')).toThrow('it is your program');
  });
});

it('does not suspect a node that was silent because of a fault', async () => {
  const { settings, faults } = await plan("-w echo --bin x --node-count 1 --time-limit 2 --faults '@0s..2s crash n0'");
  expect(jsonOf(runVirtual(settings, await inProcess('echo'), { faults }), '')).toMatchObject({
    counts: { ok: 0, unknown: 1 },
    suspect: undefined,
  });
});

it('shrinks a failure, and prints a command that gives the same run', async () => {
  const program = await inProcess('broadcast-wrong');
  const run = async ({ settings, faults }: Trial) => runVirtual(settings, program, { faults });
  const challenge = await plan('-w broadcast --bin x --node-count 5 --time-limit 20 --rate 10 --nemesis partition');
  const failed = await run(challenge);
  const smallest = await shrinkTest(failed, run);
  expect(smallest).toMatchObject({
    judgement: { verdict: 'violated' },
    tape: { faults: [{}], settings: { nodeCount: 2 } },
  });
  expect(smallest.history.length).toBeLessThan(failed.history.length / 10);
  expect(hashOf((await run(await plan(commandFor(smallest.tape, challenge)))).tape)).toBe(hashOf(smallest.tape));
  expect(summaryOf(smallest).join('\n')).toMatch(/Failed\. .*\n.* broadcast \d+ → ok\n.* read → /);

  const manual = readFileSync('docs/testing-programs.md', 'utf8');
  expect(
    [...Object.keys(jsonOf(smallest, '')), ...MISTAKE_KINDS].filter((name) => !manual.includes(`\`${name}\``)),
  ).toEqual([]);
});
