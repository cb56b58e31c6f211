/** Untrusted code tries to escape, to freeze the page, to keep state outside `state`, or to reach another process. */
import { describe, expect, it } from 'vitest';
import { advance, begin, runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import type { ProcessState } from '../../src/core/sim/world.ts';
import { broken, open, printed, problemsIn, run, runModule, seenAt } from './run-code.ts';

const handler = (body: string, more = '') =>
  `export default { state: { n: 0, x: null }, start(state, node) { ${body} }, ${more} }`;

const HANDLERS = 'on: { A() {} }, timers: { t() {} }';

describe('a handler that', () => {
  it.each([
    ['never ends', 'for (;;) {}', 'does not end: it was stopped after 10000 steps'],
    ['catches what stops it', 'for (;;) try { for (;;) {} } catch {}', 'does not end'],
    [
      'never ends in a generator',
      'for (const x of (function* () { for (;;) yield 1 })()) state.n += x',
      'does not end',
    ],
    ['calls itself for ever', '(function f() { f() })()', 'stack overflow'],
    ['nests data too deep', 'let a = []; for (let i = 0; i < 5e3; i++) a = [a]; JSON.stringify(a)', 'stack overflow'],
    ['backtracks for ever', "/(a+)+b/.test('a'.repeat(40))", 'this regular expression tries for too long'],
    ['doubles a text', "let a = 'ab'; for (;;) a += a", 'too much data'],
    ['doubles a text and catches what stops it', "for (;;) try { let a = 'ab'; for (;;) a += a } catch {}", 'stopped'],
    [
      'compares long texts',
      "const [a, b] = ['a'.repeat(6e4), 'a'.repeat(6e4)]; for (let i = 0; i < 9e3; i++) state.n += a === b ? 1 : 0",
      'too much data',
    ],
    ...[
      'a * 1',
      '-a',
      'state.x - 1',
      '(state.x = a, state.x--)',
      '(state.x = a, state.x *= 2)',
      '(b = a, b--)',
      '(b = a, b -= 2)',
      'parseFloat(a)',
    ].map((sum): [string, string, string] => [
      `makes numbers of long texts, as in ${sum}`,
      `const a = '1'.repeat(1e5); let b; state.x = a; for (let i = 0; i < 4e4; i++) ${sum}`,
      'too much data',
    ]),
    ['searches a text for ever', "'a'.repeat(60000).indexOf('a'.repeat(30000) + 'b')", 'too much data'],
    ['walks through holes', 'Array(2 ** 32 - 1).indexOf(5)', 'too much data'],
    [
      'walks through what only looks like a list',
      'Array.prototype.indexOf.call({ length: 2 ** 53 - 1 }, 1)',
      'arrays only',
    ],
    [
      'copies a large object',
      "const o = {}; for (let i = 0; i < 5e3; i++) o['k' + i] = i; for (let i = 0; i < 2e3; i++) state.x = { ...o }",
      'too much data',
    ],
    ...[
      'o = Object.create(o)',
      'o = Object.setPrototypeOf({}, o)',
      '{ function F() { this.me = this } F.prototype = o; o = new F().me }',
      '{ const A = function () {}; A.prototype = o; o = class extends A {}.prototype }',
      '{ const A = function () {}; A.prototype = o; o = Reflect.construct(Object, [], A) }',
    ].map((longer): [string, string, string] => [
      `makes a long chain of prototypes by ${longer}`,
      `let o = {}; for (;;) ${longer}`,
      'more than 32 prototypes',
    ]),
    ...[
      'Math.max.apply(null, list)',
      'Reflect.apply(Math.max, null, list)',
      'list.sort(Math.atan2)',
      'new Uint8Array(list)',
      'text.trimStart()',
      'text.anchor(text)',
      "text.replaceAll(' ', 'b')",
      "text.normalize('NFKD')",
      'text.localeCompare(text)',
      "'abc'.charCodeAt(text)",
      'Math.abs(text)',
      'Number(text)',
      "new RegExp('[\\\\p{L}]', 'iu')",
      'JSON.parse(JSON.stringify(list))',
      'new Set(list).union(new Set(list))',
    ].map((work): [string, string, string] => [
      `has the interpreter work for long, as in ${work}`,
      `const [text, list] = [' '.repeat(5e4), Array(5e4).fill(1)]; for (;;) ${work}`,
      'too much data',
    ]),
    [
      'puts a Proxy into a Proxy into a Proxy',
      'let o = {}; for (let i = 0; i < 300; i++) o = new Proxy(o, {}); for (;;) o.x',
      'too much data',
    ],
    ['keeps a generator in state', 'state.x = (function* () { yield 1 })()', 'state is data'],
    ['keeps a Proxy in state', 'state.x = new Proxy({}, { ownKeys() { for (;;) {} } })', 'state is data'],
    [
      'keeps a Proxy deep in state',
      "state.x = { a: new Proxy({}, { ownKeys() { for (;;) {} } }) }; node.every(1, 't')",
      'is a Proxy',
      HANDLERS,
    ],
    [
      'sends what grows when it is written',
      'let a = [1]; for (let i = 0; i < 60; i++) a = [a, a]; node.send("S2", { type: "A", a })',
      'too much data',
      HANDLERS,
    ],
    [
      'throws what grows when it is told',
      'let a = [1]; for (let i = 0; i < 60; i++) a = Array(99).fill(a); throw a',
      'was thrown',
    ],
    ['throws what runs when it is told', 'throw { get a() { for (;;) {} } }', 'was thrown'],
    [
      'sends ten million messages',
      'for (let i = 0; i < 1e7; i++) node.send("S2", { type: "A" })',
      'more than 1000 messages',
      HANDLERS,
    ],
    ['sends what turns into nothing', "node.send('S2', { type: 'A', toJSON() {} })", 'plain data', HANDLERS],
    [
      'sends what turns into a request',
      "node.send('S2', { type: 'A', toJSON: () => ({ type: 'read' }) })",
      'no handler',
      HANDLERS,
    ],
    ['sends to what turns into a name', "node.send([{ toString: () => 'S2' }], { type: 'A' })", 'no process', HANDLERS],
    [
      'sends what sends while it is read',
      "const o = { type: 'A' }; Object['define' + 'Property'](o, 'x', { enumerable: true, get() { try { node.send('S3', { type: 'A', a: 1, b: 2 }) } catch {} return 1 } }); node.send('S2', o)",
      'too much data',
      HANDLERS,
    ],
    [
      'sends to a list that sends while it is read',
      "const to = new globalThis['Pro' + 'xy'](['S2'], { get(list, key) { try { node.after(5, 't') } catch {} return list[key] } }); node.send(to, { type: 'A' })",
      'too much data',
      HANDLERS,
    ],
    [
      'sends to a list that is shorter than nothing',
      "node.send(new globalThis['Pro' + 'xy'](['S2'], { get: (list, key) => (key === 'length' ? -5 : list[key]) }), { type: 'A' })",
      'no process',
      HANDLERS,
    ],
    [
      'sends what never ends when it is written',
      "node.send('S2', { type: 'A', toJSON() { for (;;) {} } })",
      'not end',
      HANDLERS,
    ],
    [
      'throws an error that never ends when it is read',
      'throw new (class extends Error { get message() { for (;;) {} } })()',
      'cannot be told',
    ],
    ['changes how errors are told', 'Error.prepareStackTrace = () => { for (;;) {} }', 'frozen'],
    [
      'tells built-ins what to make',
      'const a = [1]; a.constructor = { [Symbol.species]: function () { for (;;) {} } }; a.map((one) => one)',
      'read-only',
    ],
    ['compares for ever while it sorts', '[3, 2, 1].sort(() => { for (;;) {} })', 'does not end'],
    ['has a text as long as memory', "state.x = 'ab'.padEnd(2 ** 29, 'cd')", 'too much'],
    ['turns itself into a text for ever', "state.x = '' + { toString() { for (;;) {} } }", 'does not end'],
    ['sets timers without end', 'for (let i = 0; i < 2e3; i++) node.after(5, "t", i)', '1000 timers already', HANDLERS],
    ['gives a timer what cannot be written', "node.after(5, 't', Symbol())", 'plain data', HANDLERS],
    ['makes code from text', "(() => {}).constructor('return this')()", 'code cannot make code'],
    ['makes code from text in a generator', "(function* () {}).constructor('yield 1')()", 'code cannot make code'],
    ['reads the time', 'Date.now()', 'node.now'],
    ['draws by itself', 'Math.random()', 'node.pick'],
    ['waits', 'Promise.resolve()', 'node.after'],
    ['looks at bits of numbers, which differ between machines', 'new ArrayBuffer(8)', 'stands alone'],
    ['has no use for numbers that are no JSON', 'BigInt(5)', 'exact up to'],
    ['changes what all objects are', 'Object.prototype.y = 1', 'this is frozen'],
    ['changes a built-in', 'Array.prototype.map = () => 1', 'read-only'],
    ['leaves something in the global object', 'globalThis.y = 1', 'this is frozen'],
    ['keeps a function in state', 'state.x = () => 1', 'state is data'],
    ['misspells a field', 'state.m = 1', 'state has no field "m"'],
  ])('%s is stopped', async (_, body, message, more = '') => {
    const simulation = await runModule(handler(body, more));
    expect(broken(simulation).join()).toContain(message);
    expect(simulation.status).toBe('finished');
  });

  it('counts in every way gets the same numbers', async () => {
    const simulation = await runModule(
      handler(`let n = 5
n--
n -= 1
const o = { m: 3, get k() { return this.m }, set k(to) { this.m = to } }
o.m++
o.k *= 2
let left = 2
while (left--) n += 10
for (let i = 0, j = 4; i < j; i++, j--) n++
++n
switch (n) { case o.m + 18: state.n = -n; break; default: state.n = n + o.m * 1000 }`),
    );
    expect(broken(simulation)).toEqual([]);
    expect(JSON.stringify(seenAt(simulation, 500_000))).toContain(JSON.stringify({ kind: 'value', text: '-26' }));
  });

  it('finds what ES2023 has beside plain data', async () => {
    const simulation = await runModule(
      handler(`const bytes = new Uint8Array([1, 2, 300]);
const floats = Float64Array.from([0.5, 1.5]).map((one) => one * 2);
const double = new Proxy({}, { get: (_, key) => key + key });
const heir = Object.setPrototypeOf({ a: 1 }, { b: 2 });
class Counter { static #n = 0; static { this.step = 2 } static next() { return (Counter.#n += Counter.step) } }
function Maker() { this.made = new.target === Maker }
state.x = [[...bytes], [...floats], double.ab, heir.b, new WeakRef(heir).deref().a, Counter.next(), new Maker().made, new (class { Inner = class { v = 7 } })().Inner.name, new new (class { Inner = class { v = 7 } })().Inner().v, SQUARES[3]]`).replace(
        /^/,
        'const SQUARES = []\nfor (let i = 0; i < 5; i++) SQUARES.push(i * i)\n',
      ),
    );
    expect(broken(simulation)).toEqual([]);
    const [process] = worldAt(simulation, 500_000).processes;
    const { facts } = simulation.protocol.describe((process as ProcessState).snapshot);
    expect(facts[1]?.value).toBe('[[1, 2, 44], [1, 3], abab, 2, 1, 2, true, Inner, 7, 9]');
  });

  it('holds line ends of other languages goes on', async () => {
    const module = `const SAID = { text: 'a\u2028b\u2029c' };\nconst add = (a) => a + 1;\n${handler('state.n = add(SAID.text.length)')}`;
    const simulation = await runModule(module);
    expect(broken(simulation)).toEqual([]);
    expect(JSON.stringify(seenAt(simulation, 500_000))).toContain(JSON.stringify({ kind: 'value', text: '6' }));
  });

  it('uses the rest of the language goes on', async () => {
    const simulation = await runModule(
      handler(`const add = ((a, b) => a + b).bind(null, 1);
const seen = new WeakMap([[state, 2]]);
const { n, ...others } = { n: 3, a: 4 };
class Pair { #sum; constructor(a, b) { this.#sum = a + b } get sum() { return this.#sum } }
outer: for (const one of [1, 2]) for (const key in others) if (one === 2) break outer; else state.n += others[key];
state.n += add(1) + seen.get(state) + n + new Pair(5, 6).sum + [3, 1, 2].toSorted()[0] + \`\${n}\`.length`),
    );
    expect(broken(simulation)).toEqual([]);
    expect(JSON.stringify(seenAt(simulation, 500_000))).toContain(JSON.stringify({ kind: 'value', text: '24' }));
  });
});

describe('what stands in a state', () => {
  it.each([
    ['a getter', '{ get a() { for (;;) {} } }'],
    ['a getter that changes the state', '{ get a() { return state.n++ } }'],
  ])('%s runs no code when somebody looks, and ends the process when it is saved', async (_, value) => {
    const module = `export default { state: { n: 0, x: null }, durable: ['x'], start(state) { state.x = ${value} } }`;
    const simulation = await runModule(module, 'custom duration=1s\n@500ms..600ms crash S1');
    for (const at of [100_000, 900_000]) expect(JSON.stringify(seenAt(simulation, at))).toContain('state is data');
    expect(broken(simulation).join()).toMatch(/S1: state.x .*state is data/);
  });
});

it('a handler that needs more memory than there was goes on as any other', async () => {
  const simulation = await runModule(
    `export default { state: { n: 0 }, start(state, node) { node.after(5, 't') }, timers: { t(state, node) { node.broadcast({ type: 'A', n: 'a'.repeat(2e7).length }) } }, on: { A(state, node, { n }) { state.n += n } }, atEnd: { all: (nodes) => String(nodes.S1.n) } }`,
  );
  expect(broken(simulation)).toEqual(['all: 40000000']);
});

it('what hangs on objects beside their data is the same however one came to a moment', async () => {
  const { scenario, protocol } = await open(`custom duration=1s
---
export default {
  state: { sum: 0, list: [], frozen: [1] },
  start(state, node) { node.every(3, 'go') },
  timers: {
    go(state) {
      state.sum += 1 + (state.list.hidden ?? 0)
      state.list.hidden = state.sum % 7
      if (Object.isFrozen(state.frozen)) state.sum += 1
      else if (state.sum % 5 === 0) Object.freeze(state.frozen)
    },
  },
}`);
  const [sparse, dense] = [runToEnd(scenario, protocol), advance(begin(scenario, protocol, 7), scenario.duration)];
  expect(broken(sparse)).toEqual([]);
  for (const at of [900_000, 100_000, 101_000, 500_000, 300_000]) expect(seenAt(dense, at)).toEqual(seenAt(sparse, at));
});

describe('heavy work', () => {
  const busy = (steps: number) =>
    `export default { state: { n: 0 }, start(state, node) { node.every(5, 't') }, timers: { t(state) { for (let i = 0; i < ${steps}; i++) state.n++ } } }`;

  it('ends a slice after the handler that did it', async () => {
    const eventsOf = async (steps: number) => {
      const { scenario, protocol } = await open(`custom duration=1s\n---\n${busy(steps)}`);
      return advance(begin(scenario, protocol), scenario.duration, 32).trace.length;
    };
    expect(await eventsOf(10)).toBeGreaterThan(10);
    expect(await eventsOf(40_000)).toBeLessThan(3);
  });

  it('of claims ends it too, and all claims share what one event may take', async () => {
    const claims = Array.from(
      { length: 40 },
      (_, index) => `c${index}: (nodes) => { let n = nodes.S1.n; while (n < 4e3) n++; return true }`,
    );
    const module = busy(1).replace(/}$/, `, always: { ${claims.join()} } }`);
    const { scenario, protocol } = await open(`custom duration=1s\n---\n${module}`);
    expect(advance(begin(scenario, protocol), scenario.duration, 32).trace.length).toBeLessThan(6);
    expect(broken(await runModule(module.replaceAll('4e3', '4e4')))).toHaveLength(40);
  });

  it('in messages to itself is done one by one, and does not go on for ever', async () => {
    const simulation = await runModule(
      "export default { state: {}, start(state, node) { node.send(node.id, { type: 'A' }) }, on: { A(state, node) { node.send(node.id, { type: 'A' }) } } }",
    );
    expect(broken(simulation).join()).toContain('in a row that the process has from itself');
  });
});

it('a process whose start never ends can still be looked at: it has its first values', async () => {
  const simulation = await runModule(handler('state.n = 1; for (;;) {}'));
  expect(JSON.stringify(seenAt(simulation, 500_000))).toContain('["n",');
});

it('a timer without data hands on none, and a step may be called "error"', async () => {
  const simulation = await runModule(
    "export default { state: { n: 0 }, start(s, node) { node.after(1, 't'); node.after(2, 't', 5); node.step('error') }, timers: { t(s, node, data = 1) { s.n += data } }, atEnd: { told: (nodes) => String(nodes.S1.n) } }",
  );
  expect(broken(simulation)).toEqual(['told: 6']);
  const step = simulation.trace.event(1);
  expect(simulation.protocol.sentence?.(step)).toBeUndefined();
});

describe('memory outside of state', () => {
  it.each([
    ['let n = 0', 'only the state of a process remembers'],
    ['const next = (() => { let n = 0; return () => ++n })()', 'only state does'],
    ['const seen = new WeakMap()', 'cannot be frozen'],
    ['const list = [1].values()', 'cannot be frozen'],
    ['class A { static #n = 0 }', 'no private static fields'],
    ['{ var n = 0 }', 'only the state of a process remembers'],
    ['const next = {}\n{ let n = 0; next.f = () => ++n }', 'only state does'],
    ['const table = new Uint8Array(5)', 'cannot be frozen'],
  ])('is a problem: %s', async (top, message) => {
    const problems = await problemsIn(`custom\n---\n${top}\nexport default { state: {} }`);
    expect(problems.join()).toContain(message);
    expect(problems[0]).toMatch(/^line 3: /);
  });

  it('cannot be had from a constant: it is frozen, a Set too', async () => {
    const simulation = await runModule(`const seen = new Set()\n${handler('seen.add(node.id)')}`);
    expect(broken(simulation).join()).toContain('S1, line 4: what stands at the top');
  });
});

describe('an error', () => {
  it('stops its process alone, says where, and takes back what the handler did', async () => {
    const simulation = await runModule(`export default {
  state: { n: 0 },
  start(state, node) { node.every(100, 'tick') },
  timers: { tick(state, node) { state.n++; if (node.id === 'S2' && state.n === 3) { node.step('never'); state.lgo = 1 } } },
  atEnd: { 'the others go on': (nodes) => Object.keys(nodes).join() === 'S1,S3' && nodes.S1.n > 5 },
}`);
    expect(broken(simulation)).toEqual([expect.stringMatching(/: S2, line 6: state has no field "lgo"/)]);
    expect(printed(simulation)).not.toContain('"never"');
  });

  it('of syntax is a problem with its line', async () => {
    expect(await problemsIn('custom\n# a comment\n---\nexport default {\n  state: {,\n}')).toEqual([
      expect.stringMatching(/^line 5: /),
    ]);
  });

  it('of a claim is said to be one, and a claim that never ends is stopped', async () => {
    const simulation = await runModule(
      "export default { state: { n: 0 }, start(s, node) { node.after(1, 't') }, timers: { t(s) { s.n++ } }, always: { a: () => 5, b: () => { for (;;) {} }, c: (nodes) => { nodes.S1.n = 9; return true } } }",
    );
    expect(broken(simulation).map((one) => one.slice(0, 26))).toEqual(
      ['a', 'b', 'c'].map((id) => `${id}: The claim has an error:`.slice(0, 26)),
    );
  });
});

it.each([
  'nodes.S1.list.push(77)',
  'nodes.S1.list[0].a = 77',
  'nodes.S1.map.set(1, 77)',
  'delete nodes.S1.list',
  'nodes.S1 = {}',
  'run.steps[0].name = 77',
  'Object.defineProperty(nodes.S1.list[0], "a", { value: 77 })',
  'Object.setPrototypeOf(nodes.S1, { n: 77 })',
])('a claim cannot change what it reads: %s', async (change) => {
  const simulation = await runModule(
    `export default { state: { n: 0, list: [{ a: 1 }], map: new Map() }, start(s, node) { node.step('began'); node.every(100, 't') }, timers: { t(s) { s.n++ } }, always: { c(nodes, run) { ${change}; return true } } }`,
  );
  expect(broken(simulation)).toEqual([expect.stringMatching(/^c: The claim has an error/)]);
  expect(JSON.stringify(seenAt(simulation, 500_000))).not.toContain('77');
});

it('an error in a situation is told, and the situation is asked no more', async () => {
  const simulation = await runModule(
    "export default { state: { n: 0 }, start(s, node) { node.after(1, 't') }, timers: { t(s) { s.n++ } }, sometimes: { a: (nodes) => nodes.S1.m > 0, b: (nodes) => nodes.S1.n > 0 } }",
  );
  expect(broken(simulation)).toEqual([expect.stringMatching(/^Situations .*: a has an error: line 3: .*"m"/)]);
  expect(simulation.matches.map(({ situation }) => situation)).toEqual(['b']);
});

it('claims read of a protocol of the lab what `initial` takes', async () => {
  const claim = "told: ({ S1 }) => S1.role === 'follower' && S1.term === 0 || S1.log.length + ' ' + S1.votedFor";
  const simulation = await run(`raft duration=1s\n---\nexport default { always: { ${claim} } }`);
  expect(broken(simulation)).toEqual([expect.stringMatching(/^told: 0 (null|S\d)$/)]);
});

it('writes console.log beside the event, outside trace and hash', async () => {
  const module = (log: string) =>
    `export default { state: {}, start(state, node) { ${log} node.after(1, 't') }, timers: { t() {} } }`;
  const [loud, quiet] = [await runModule(module("console.log('hello', new Set([1]));")), await runModule(module(''))];
  expect(loud.trace.notes[0]).toMatchObject({ process: 'S1', text: 'hello Set {1}', line: 1 });
  expect(JSON.parse(printed(loud)).hash).toBe(JSON.parse(printed(quiet)).hash);
});
