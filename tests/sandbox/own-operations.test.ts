/** Operations that a module declares for its clients. */
import { expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { checkHistory, simulate, toLink, verify } from '../../src/node/api/index.ts';
import { broken, open, problemsIn, runModule } from './run-code.ts';

const moduleWith = (more = '') => `export default {
  operations: ['echo', 'refuse'], state: { x: null },
  on: {
    echo(state, node, request) { node.reply(request, 'answer' in request ? request.answer : request) },
    refuse(state, node, request) { node.reply(request, { error: 'no' }) },
    write(state, node, request) { state.x = request.value; node.reply(request, { ok: true }) },
    read(state, node, request) { node.reply(request, { value: state.x }) },
  }, ${more} }`;
const scenarioWith = (lines: string, more = '') => `custom clients=2 duration=1s\n${lines}\n---\n${moduleWith(more)}`;

it('arrive with their arguments, and stand in the trace with args and result', async () => {
  const { operations } = await simulate(scenarioWith('@10ms C1 echo element=milk n=2\n@100ms C1 refuse'));
  const args = { element: 'milk', n: 2 };
  expect(operations).toMatchObject([
    { op: 'echo', args, status: 'ok', result: { ...args, type: 'echo', id: 'C1-1', from: 'C1' } },
    { op: 'refuse', args: {}, status: 'fail', result: null },
  ]);
});

it('keep an argument called via, while that of a write chooses the server', async () => {
  const { events, operations } = await simulate(scenarioWith('@10ms C1 echo via=S2\n@100ms C1 write x=1 via=S3'));
  const requests = events.filter(({ kind, process }) => kind === 'send' && process === 'C1');
  expect(requests.map(({ to, payload }) => [to, payload.via])).toEqual([
    ['S1', 'S2'],
    ['S3', undefined],
  ]);
  expect(operations.map(({ via }) => via)).toEqual([undefined, 'S3']);
});

it.each(['5', 'false', 'null', '"two words"', '[1,[2]]', '{"id":7,"result":1}'])(
  'take %s as an answer, through text, JSON and link',
  async (json) => {
    const text = scenarioWith(`@10ms C1 echo answer=${json}`);
    const trace = await simulate(text);
    expect(trace.operations[0]).toMatchObject({ status: 'ok', result: JSON.parse(json) });
    const { scenario, protocol } = await open(text);
    for (const form of [printText(scenario, protocol), trace.scenario, await toLink(text)])
      expect((await simulate(form)).hash).toBe(trace.hash);
  },
);

it.each([
  ['@1ms C1 ecco a=1', 'did you mean "echo"'],
  ['@1ms C1 echo milk', 'each argument of echo has a name'],
  ['@1ms C1 echo id=1', '"id" cannot name an argument'],
  ['@1ms C1 echo __proto__=1', 'cannot name an argument'],
  [`@1ms C1 echo a=${'x'.repeat(300)}`, 'must be JSON with at most'],
  ['@1ms C1 write', 'a request names a client, an operation and a key'],
])('refuse %s', async (line, message) => {
  expect((await problemsIn(scenarioWith(line))).join()).toContain(message);
});

it('need a handler, and are sent only by clients', async () => {
  expect((await problemsIn('custom\n---\nexport default { operations: ["add"] }')).join()).toContain(
    'no handler in on',
  );
  const sent = await runModule(moduleWith('start(state, node) { node.broadcast({ type: "echo" }) }'));
  expect(broken(sent).join()).toContain('only clients send echo');
});

it.each(['linearizable', 'sequential', 'eventual'])('are left out where %s is asked for', async (model) => {
  const lines = '@10ms C1 echo answer=3\n@100ms C1 write x=1\n@200ms C1 refuse\n@300ms C1 read x';
  const text = scenarioWith(lines, `consistency: '${model}'`).replace('custom', 'custom processes=1');
  expect((await simulate(text)).verdicts.map(({ holds }) => holds)).toEqual([true, true]);
  expect(await verify(text, { timeouts: 0 })).toMatchObject({ complete: true, violation: null });
});

it('do not hide a stale read where a model is asked for, and get no verdict where none is', async () => {
  const lines = '@10ms C1 echo\n@100ms C1 write x=1\n@300ms C2 read x';
  expect((await simulate(scenarioWith(lines, "consistency: 'linearizable'"))).verdicts[1].holds).toBe(false);
  const trace = await simulate(scenarioWith(lines));
  expect(trace.verdicts).toHaveLength(1);
  await expect(checkHistory(trace, { model: 'linearizable' })).rejects.toThrow('echo');
});

it('are part of the scenario with which verify shows a violation', async () => {
  const claim = 'always: { silent: (nodes, run) => run.operations.every(({ result }) => result !== 4) }';
  const { violation } = await verify(scenarioWith('@10ms C1 echo answer=4', claim));
  expect(violation.scenario).toContain('C1 echo answer=4');
});
