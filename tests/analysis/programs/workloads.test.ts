import { describe, expect, it } from 'vitest';
import type { StartProgram } from '../../../src/analysis/programs/program.ts';
import { runVirtual } from '../../../src/analysis/programs/run-virtual.ts';
import { settingsOf, type TestSettings } from '../../../src/analysis/programs/settings.ts';
import { operationText } from '../../../src/analysis/programs/workloads/operation-text.ts';
import { topologyOf } from '../../../src/analysis/programs/workloads/topology.ts';
import type { WorkloadName } from '../../../src/analysis/programs/workloads/workload.ts';
import { workloadProblem } from '../../../src/analysis/programs/workloads/workloads.ts';
import { rewriting } from './commands.ts';
import { inProcess } from './in-process.ts';

type Given = Partial<TestSettings>;

const run = (workload: WorkloadName, start: StartProgram, given: Given = {}) =>
  runVirtual(settingsOf({ workload, nodeCount: 3, rate: 40, timeLimit: 4, ...given }), start);

/** Runs the right program with a replacement in each line of its output. */
async function runEdited(workload: WorkloadName, from: RegExp, to: string, given: Given = { nodeCount: 1 }) {
  const edited = rewriting(await inProcess(workload), (line) => line.replace(from, to));
  return run(workload, edited, given);
}

const PARTITIONS: Given = { nemesis: ['partition'], nemesisInterval: 1, availability: 1 };

describe('a workload', () => {
  it.each<[WorkloadName, Given, RegExp]>([
    ['echo', {}, /^Wrong echo/],
    ['unique-ids', PARTITIONS, /^Duplicate ID/],
    ['broadcast', PARTITIONS, /elements lost/],
    ['g-set', PARTITIONS, /elements lost/],
    ['g-counter', PARTITIONS, /at the end, but the adds give/],
    ['pn-counter', PARTITIONS, /at the end, but the adds give/],
    ['lin-kv', { concurrency: 6, latency: 20 }, /^Not linearizable/],
    ['kafka', { concurrency: 6, latency: 5 }, /^Two messages at one offset/],
    ['txn-rw-register', { consistencyModels: ['read-committed'] }, /intermediate read/],
    ['txn-list-append', { latency: 20 }, /^Not strict serializable/],
  ])('%s passes the right program and shows why the wrong one fails', async (workload, given, why) => {
    expect(run(workload, await inProcess(workload), given).judgement).toMatchObject({ verdict: 'holds', notes: [] });
    const { judgement, history } = run(workload, await inProcess(`${workload}-wrong`), given);
    expect(judgement).toMatchObject({ verdict: 'violated', message: expect.stringMatching(why) });
    expect([1, 2, 3, 4]).toContain(judgement.operations.length);
    expect(history.map(operationText).join('\n')).not.toMatch(/undefined|NaN|object/);
  });

  it.each<[WorkloadName, string, RegExp, string, string?]>([
    ['echo', 'an extra field', /"type"/, '"more":1,"type"'],
    ['unique-ids', '64-bit IDs', /"n0-(\d+)"/, '92233720368547758$1'],
    ['unique-ids', 'an omitted ID', /"id":"n0-0",/, '', 'generate_ok has no "id"'],
    ['broadcast', 'null for a list', /"messages":\[[0-5,]*\]/, '"messages":null'],
    ['broadcast', 'elements that nobody added', /\[0/, '[-1,0,0', 'nobody added'],
    ['lin-kv', 'a read of null', /"read_ok","value":[01]/, '"read_ok","value":null', 'returned null'],
    ['kafka', 'null for whatever is empty', /\[\]|\{\}/g, 'null'],
    ['kafka', 'an omitted offset 0', /"offset":0,/, '', 'send_ok has no "offset"'],
    ['kafka', 'one message a poll', /(,\[\d+,\d+\])+/g, ''],
    ['txn-rw-register', '0 for an unwritten key', /null/g, '0', 'returns 0, which nobody wrote'],
    ['txn-rw-register', 'writes without their value', /("w",\d+),\d+/g, '$1,null'],
    ['txn-list-append', 'an empty list', /null/g, '[]'],
  ])('%s accepts %s', async (workload, _, from, to, note) => {
    const notes = note === undefined ? [] : [expect.stringContaining(note)];
    expect((await runEdited(workload, from, to)).judgement).toMatchObject({ verdict: 'holds', notes });
  });

  it.each<[WorkloadName, string, RegExp, string]>([
    ['echo', '"type" must be "echo_ok" or "error", but it is "echo"', /echo_ok/, 'echo'],
    ['broadcast', 'it needs "messages", but has "message"', /"messages"/, '"message"'],
    ['pn-counter', '"value" must be an integer', /"value":(-?\d+)/, '"value":"$1"'],
    ['kafka', 'a list of [offset, message]', /\[\d+,(\d+)\]/g, '$1'],
    ['kafka', 'limit for integers is 2^53', /"offset":/, '"offset":179848524586497510'],
    ['kafka', 'Lost write', /\[0,\d+\],?/g, ''],
    ['kafka', 'Unseen write', /,?\[([3-9]|\d\d),\d+\]/g, ''],
    ['echo', 'no echo succeeded', /"echo_ok"/, '"error","code":11'],
    ['txn-rw-register', 'garbage read', /null/, '99'],
  ])('%s says “%s”', async (workload, message, from, to) => {
    expect((await runEdited(workload, from, to)).judgement.message).toContain(message);
  });

  it('finds an element that only the first node lacks', async () => {
    const { judgement, history } = await runEdited('broadcast', /("src":"n0".*"messages":.*),7,/, '$1,', {});
    expect(judgement).toMatchObject({ verdict: 'violated', lost: 7 });
    expect(judgement.operations.map((index) => history[index])).toMatchObject([
      { value: 7 },
      { node: 'n0', final: true },
    ]);
  });

  it('allows a missed own write where Elle does', async () => {
    const under = async (model: string) => {
      const given = { nodeCount: 1, consistencyModels: [model] };
      return (await runEdited('txn-rw-register', /(\["w",(\d+),\d+\],\["r",\2),\d+/, '$1,null', given)).judgement;
    };
    expect(await under('read-committed')).toMatchObject({
      verdict: 'holds',
      notes: [expect.stringMatching(/skipped/)],
    });
    expect((await under('serializable')).message).toContain('missed own write');
  });

  it('takes all of Elle’s names for models', async () => {
    const given = { consistencyModels: ['PL-2.99', 'monotonic-atomic-view', '1SR', 'PRAM', 'linearizable'] };
    expect(workloadProblem(settingsOf(given))).toBeUndefined();
    expect(run('txn-list-append', await inProcess('txn-list-append'), given).judgement.verdict).toBe('holds');
    expect(workloadProblem(settingsOf({ consistencyModels: ['read-comitted'] }))).toContain('not "read-comitted"');
  });

  it('holds a single leader to total availability', async () => {
    const { judgement, history } = run('txn-list-append', await inProcess('txn-list-append'), PARTITIONS);
    expect(judgement.checks.map(({ verdict }) => verdict)).toEqual(['holds', 'holds', 'violated']);
    expect(history[judgement.operations[0] ?? -1]).toMatchObject({ status: 'unknown', error: 'timeout' });
  });

  it('measures a flood on a line: one message for each link, and one latency for each hop', async () => {
    const given: Given = { topology: 'line', latency: 100 };
    const { judgement, history } = run('broadcast', await inProcess('broadcast-wrong'), given);
    expect(judgement.messagesPerOperation).toBe((2 * history.filter(({ f }) => f !== 'read').length) / history.length);
    expect(judgement.stableLatencies?.max).toBeGreaterThan(150);
    expect(judgement.stableLatencies?.max).toBeLessThanOrEqual(200);
  });
});

it.each([
  ['grid', 'n3,n1 n4,n2,n0 n1 n0,n4 n1,n3'],
  ['line', 'n1 n0,n2 n1,n3 n2,n4 n3'],
  ['tree', 'n1,n2 n0,n3,n4 n0 n1 n1'],
  ['tree3', 'n1,n2,n3 n0,n4 n0 n0 n1'],
  ['total', 'n1,n2 n0,n2 n0,n1'],
] as const)('the topology %s is Maelstrom’s', (name, neighbours) => {
  expect(Object.values(topologyOf(name, neighbours.split(' ').length)).join(' ')).toBe(neighbours);
  expect(topologyOf(name, 1)).toEqual({ n0: [] });
});
