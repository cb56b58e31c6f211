import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { lightcone } from '../../node/cli/lightcone.ts';
import { hardHistory } from '../../support/hard-history.ts';
import { historyTxt } from '../../support/jepsen.ts';

const folder = mkdtempSync(join(tmpdir(), 'history-'));
afterAll(() => rmSync(folder, { recursive: true }));

function run(content: unknown, ...args: string[]) {
  const file = join(folder, 'history.json');
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  return runCommand('check-history', file, ...args);
}

const runCommand = (...args: string[]) => lightcone(args);

const operation = { client: 'C1', op: 'write', key: 'x', value: '1', invoke: 0, return: 5, result: null, status: 'ok' };
const stale = [
  operation,
  { ...operation, value: '2', invoke: 10, return: 15 },
  { client: 'C2', op: 'read', key: 'x', invoke: 20, return: 25, result: '1', status: 'ok' },
];

describe('check-history', () => {
  it('prints one verdict and says it by its exit code', () => {
    const holds = run([operation], '--model', 'linearizable', '--object', 'kv');
    expect(holds).toMatchObject({ status: 0, stderr: '' });
    expect(JSON.parse(holds.stdout)).toMatchObject({ model: 'linearizable', verdict: 'holds', operations: 1 });
    const violated = run({ operations: stale }, '--model', 'linearizable');
    expect(violated).toMatchObject({ status: 3, stderr: '' });
    expect(JSON.parse(violated.stdout)).toMatchObject({ verdict: 'violated', conflict: [1, 2] });
    expect(run(stale, '--model', 'sequential').status).toBe(0);
  });

  it('says what may be the first value, and takes it', () => {
    const text = historyTxt('0 read nil > 0');
    expect(run(text, '--model', 'linearizable').stdout).toContain('0 may be the first value: say so with --initial 0.');
    expect(run(text, '--model', 'linearizable', '--initial', '0').status).toBe(0);
  });

  it('gives each run of a store its line', () => {
    const runs = { a: '0 add 1; 0 read nil > [1]', b: '0 enqueue 1', c: '0 add 1; 0 read nil > 2' };
    for (const [name, calls] of Object.entries(runs)) {
      mkdirSync(join(folder, 'store', name), { recursive: true });
      writeFileSync(join(folder, 'store', name, 'history.txt'), `\ufeff${historyTxt(calls)}`, 'utf16le');
      writeFileSync(join(folder, 'store', name, 'results.edn'), '{:valid? true}');
    }
    symlinkSync(join(folder, 'store'), join(folder, 'store', 'loop'), 'junction');
    const { status, stdout } = runCommand('check-history', join(folder, 'store'), '--model', 'eventual');
    expect(status).toBe(3);
    expect(
      stdout
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toMatchObject([
      {
        run: expect.stringMatching(/a$/),
        object: 'set',
        verdict: 'holds',
        notes: [expect.stringContaining(':valid? true'), expect.stringContaining('the model eventual')],
      },
      { error: expect.stringContaining(':enqueue') },
      { object: 'counter', verdict: 'violated' },
    ]);
  });

  it('and simulate each say which command takes the other’s file', () => {
    expect(run('raft seed=4', '--model', 'eventual').stderr).toContain('is a scenario: simulate');
    writeFileSync(join(folder, 'long.txt'), historyTxt('0 write 1').repeat(10_000));
    expect(runCommand('simulate', join(folder, 'long.txt')).stderr).toContain(
      'is a history of operations: check-history',
    );
  });

  it('checks transactions for serializability, or for the level that is named', () => {
    const skew = historyTxt('0 txn [[:r :x nil] [:w :y 1]]; 1 txn [[:r :y nil] [:w :x 1]]');
    const { status, stdout } = run(skew);
    expect([status, JSON.parse(stdout).anomaly.name]).toEqual([3, 'write skew']);
    expect(run(skew, '--model', 'snapshot-isolation').status).toBe(0);
  });

  it('says that time ran out', () => {
    const undecided = run(hardHistory(), '--model', 'sequential', '--seconds', '0');
    expect(undecided.status).toBe(4);
    expect(JSON.parse(undecided.stdout)).toMatchObject({ verdict: 'undecided' });
  });

  it('refuses bad input with one line that names the place', () => {
    expect(run([{ ...operation, status: 'maybe' }], '--model', 'linearizable')).toEqual({
      ...{ status: 2, stdout: '', stderr: '[0].status: "maybe" is none of ok, fail, unknown\n' },
    });
    expect(run([], '--model', 'causal')).toMatchObject({ status: 2, stdout: '' });
    expect(run('not json', '--model', 'eventual').stderr.trim().split('\n')).toHaveLength(1);
    expect(run([])).toMatchObject({ status: 2, stderr: '--model takes linearizable, sequential, eventual\n' });
  });
});
