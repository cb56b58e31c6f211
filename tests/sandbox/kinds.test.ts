/** Modules with processes of several kinds. */
import { expect, it } from 'vitest';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { verify } from '../../src/node/api/index.ts';
import { handlerLineOf, stateOf } from '../../src/sandbox/index.ts';
import { broken, problemsIn, runModule } from './run-code.ts';

const MODULE = `export default {
  state: { heard: 0 },
  on: { Hello(state) { state.heard += 1 } },
  kindOf: (id) => (id === 'S1' ? 'front' : 'store'),
  kinds: {
    front: {
      state: { asked: 0 },
      start(state, node) { node.after(5, 'ask') },
      timers: { ask(state, node) { state.asked += 1; node.broadcast({ type: 'Hello' }); node.send(node.all, { type: 'Put' }) } },
    },
    store: {
      state: { kept: 0, stores: [] },
      durable: ['kept'],
      on: {
        Put(state, node) { state.kept += 1; state.stores = node.ofKind('store') },
        read(state, node, request) { node.reply(request, { value: null }) },
      },
    },
  },
  atEnd: { states: (nodes) => JSON.stringify(nodes) },
}`;

const statesAfter = async (settings: string) => JSON.parse((await runModule(MODULE, settings)).verdicts[1].message);

it('gives each kind its own fields and handlers beside the shared ones, and ignores what a kind does not handle', async () => {
  const store = { heard: 1, kept: 1, stores: ['S2', 'S3'] };
  expect(await statesAfter('custom duration=1s')).toEqual({ S1: { heard: 0, asked: 1 }, S2: store, S3: store });
});

it('keeps the durable fields of the kind through a crash, and fills them from an initial line', async () => {
  const { S2 } = await statesAfter('custom duration=1s\ninitial S2 kept=5\n@500ms..600ms crash S2');
  expect(S2).toEqual({ heard: 0, kept: 6, stores: [] });
  expect((await problemsIn(`custom\ninitial S1 kept=5\n---\n${MODULE}`)).join()).toContain('no durable field');
});

it('sends clients only to kinds that take requests', async () => {
  const { trace } = await runModule(MODULE, 'custom clients=1 duration=100ms\n@10ms C1 read x');
  expect(trace.operations).toMatchObject([{ status: 'ok' }]);
});

it('shows the kind as the role, offers only its timers, and finds its handlers', async () => {
  const simulation = await runModule(MODULE);
  const { protocol, scenario, trace } = simulation;
  const { processes } = worldAt(simulation, 900_000);
  expect(processes.map(({ snapshot }) => protocol.describe(snapshot).role)).toEqual(['front', 'store', 'store']);
  expect(stateOf(processes[0].snapshot).map(([field]) => field)).toEqual(['heard', 'asked']);
  expect(['S1', 'S2'].map((id) => protocol.prompts(id, scenario.processes).length)).toEqual([1, 0]);
  const puts = Array.from({ length: trace.length }, (_, id) => trace.seen(id)).filter(
    (event) => event.kind === 'receive' && event.type === 'Put',
  );
  expect(puts.map((event) => handlerLineOf(scenario.code.text, event))).toEqual([undefined, 15, 15]);
});

it.each([
  ['kinds: { a: {} }', 'kindOf(id) must give'],
  ['kindOf: () => "a"', 'the module has no kinds'],
  ['kinds: { a: 1 }, kindOf: () => "a"', 'one object for each kind'],
  ['kinds: { a: { allways: {} } }, kindOf: () => "a"', 'kinds.a.allways: "allways" is no key of a kind'],
  ['kinds: { a: { durable: ["x"] } }, kindOf: () => "a"', 'kinds.a.durable: "x" is no field'],
  ['kinds: { a: {} }, kindOf: (id) => (id === "S2" ? "b" : "a")', /kindOf\("S2"\): .b. is none of the kinds \(a\)/],
  ['kinds: { a: {} }, kindOf() { for (;;); }', 'kindOf("S1")'],
])('refuses %s', async (keys, message) => {
  expect((await problemsIn(`custom\n---\nexport default { ${keys} }`)).join()).toMatch(message);
});

it.each([
  ['node.after(1, "theirs")', 'theirs'],
  ['state.other = 1', 'state has no field "other"'],
  ['node.ofKind("c")', 'kinds'],
])('stops a process at %s, which belongs to no kind of its own', async (statement, message) => {
  const simulation = await runModule(`export default { kindOf: () => 'a', kinds: {
    a: { start(state, node) { ${statement} } }, b: { state: { other: 0 }, timers: { theirs() {} } } } }`);
  expect(broken(simulation).join()).toContain(message);
});

it('lets verify tell the fields of different kinds apart', async () => {
  const text = (limit: number) => `custom processes=2\n---\nexport default {
    kindOf: (id) => (id === 'S1' ? 'a' : 'b'),
    kinds: {
      a: { state: { x: 0 }, start(state, node) { node.send(['S2', 'S2'], { type: 'Up' }) } },
      b: { state: { y: 0 }, on: { Up(state) { state.y += 1 } } },
    },
    always: { small: (nodes) => nodes.S2.y < ${limit} } }`;
  expect((await verify(text(2))).violation).toMatchObject({ claim: 'small' });
  expect(await verify(text(3))).toMatchObject({ complete: true, violation: null });
});
