/** Algorithms that people write in a scenario, whole: they run, keep their claims, and lose them where a rule is broken. */
import { describe, expect, it } from 'vitest';
import { advance, amend, begin, runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import type { ProcessState } from '../../src/core/sim/world.ts';
import { ALGORITHMS, broken, open, printed, run, runModule, seenAt, textOf } from './run-code.ts';

const HASHES = {
  echo: '8a63d38ca80a1421',
  elections: '29de83da4a4197a5',
  quorum: '7d3cf879636c0ca3',
  'two-phase-commit': '8d3acacf540c57ad',
};

describe.each(ALGORITHMS)('%s', (name) => {
  it('keeps its claims, with the same trace everywhere', async () => {
    const simulation = await run(textOf(name));
    expect(simulation.verdicts.filter(({ holds }) => holds !== true)).toEqual([]);
    expect(JSON.parse(printed(simulation)).hash).toBe(HASHES[name]);
  });

  it('shows the same world at a moment however one came there', async () => {
    const { scenario, protocol } = await open(textOf(name));
    const [sparse, dense] = [runToEnd(scenario, protocol), advance(begin(scenario, protocol, 7), scenario.duration)];
    for (const at of [1_900_000, 130_000, 131_000, 1_000_000, 0, 700_000])
      expect(seenAt(dense, at)).toEqual(seenAt(sparse, at));
  });

  it('runs on after an edit as if it had begun with it, while the old run goes on too', async () => {
    const { scenario, protocol } = await open(textOf(name));
    const half = advance(begin(scenario, protocol), scenario.duration / 2);
    const edited = {
      ...scenario,
      faults: [...scenario.faults, { kind: 'pause' as const, process: 'S2', at: 300_000, until: 900_000 }],
    };
    let [old, now] = [half, amend(half, edited)];
    for (let at = 0; at <= scenario.duration; at += 200_000) {
      old = advance(old, at);
      now = advance(now, at);
    }
    expect(printed(now)).toBe(printed(runToEnd(edited, protocol)));
    expect(printed(old)).toBe(printed(runToEnd(scenario, protocol)));
  });
});

it('tells what the last event changed, part by part', async () => {
  const simulation = await runModule(
    "export default { state: { n: 0, seen: new Map([['a', [1]]]) }, start(s, node) { node.after(1, 't'); node.after(2, 't', 5) }, timers: { t(s, node, by) { if (by) s.seen.get('a').push(by); else s.n += 1 } } }",
  );
  const changedAt = (at: number) => {
    const [process] = worldAt(simulation, at).processes;
    const { facts, before } = simulation.protocol.describe((process as ProcessState).snapshot);
    return facts.map(({ value }, index) => [before?.()[index]?.value, value]);
  };
  expect(changedAt(1_000)).toEqual([
    ['0', '1'],
    ['{a: [1]}', '{a: [1]}'],
  ]);
  expect(changedAt(2_000)).toEqual([
    ['1', '1'],
    ['{a: [1]}', '{a: [1, 5]}'],
  ]);
});

it('is the same run whether effects pass through the mailbox or as JSON', async () => {
  const module = `export default {
  state: { role: '', term: 0, seen: null, times: [] },
  durable: ['term'],
  start(state, node) { node.every(13, 'go'); node.after([3, 9], 'once', { a: 1 }); node.after(5.25, 'once', 'é\\u2028"'); node.after(7, 'once', -0); node.step('hello', { from: 'S1', type: 'x', n: 1.5e-7 }) },
  timers: {
    go(state, node) {
      state.term += 1
      if (state.term % 4 === 0) state.role = ['a', 'a role whose name is longer than those that have numbers'][state.term % 8 / 4]
      node.broadcast({ type: 'A', n: state.term / 3, zero: -0, yes: true, no: false, none: null, text: '"quoted"\\u0001' + (state.term % 5) })
      node.send(['S1', 'S2'], { type: 'B', from: 'me', none: NaN, gone: undefined, list: [1, { a: [2] }] })
      node.send(node.id, { 5: 1, 1: 5, type: 'A', text: 'v'.repeat(state.term % 40) })
      node.send('S2', { type: 'B', toString: 1, constructor: 'c' })
      if (state.term % 3 === 0) node.cancel('once')
      if (state.term % 4 === 0) node.cancel('once', 'three')
      for (let i = 0; i < state.term; i++) node.send('S3', { type: 'B', i })
    },
    once(state, node, data = 5) { state.seen = data; state.times.push(node.now); node.after(9, 'once', node.pick([1, 2, 'three', null, false, { a: 1 }])) },
  },
  on: {
    A(state, node, message) { message.more = 1; state.seen = message; node.reply(message, { type: 'B', id: 7 }) },
    B(state, node, message) { node.step('keys', { keys: Object.keys(message).join(), text: JSON.stringify(message) }) },
  },
}`;
  const settings = 'custom duration=150ms\n@50ms..90ms crash S1';
  // A getter anywhere in the module turns the mailbox off.
  const asJson = await runModule(`${module}\nfunction unused() { return { get a() { return 1 } } }`, settings);
  const inMailbox = await runModule(module, settings);
  expect(broken(inMailbox)).toEqual([]);
  expect(inMailbox.trace.length).toBeGreaterThan(500);
  expect(JSON.parse(printed(inMailbox)).hash).toBe(JSON.parse(printed(asJson)).hash);
});

describe('what breaks an algorithm', () => {
  it('is found by its claims: a read quorum that misses the write quorum', async () => {
    const simulation = await run(textOf('quorum').replace('\n@', '\nset R=1 W=1\n@'));
    expect(broken(simulation).join()).toMatch(/^linearizable: C\d reads x=/);
  });

  it('is found by its claims: a vote that a crash forgets', async () => {
    const forgetful = textOf('elections').replace("durable: ['term', 'vote']", "durable: ['term']");
    // Whoever may vote crashes between any two requests.
    const crashes = Array.from(
      { length: 60 },
      (_, index) => `@${150 + index * 5}ms..${151 + index * 5}ms crash S${(index % 3) + 3}`,
    );
    const text = forgetful.replace('duration=8s', 'duration=1s').replace('\n---', `\n${crashes.join('\n')}\n---`);
    const found: string[] = [];
    // Seeds before 20 show nothing.
    for (let seed = 20; seed <= 60 && found.length === 0; seed += 1)
      found.push(
        ...broken(await run(text.replace('seed=42', `seed=${seed}`))).filter((one) => one.startsWith('At most one')),
      );
    expect(found).toHaveLength(1);
  });
});

describe('a claim about what stands in an object', () => {
  const claimOf = (state: string, change: string, holds: string) => `export default {
    state: { step: 0, ${state} },
    start(state, node) { for (let at = 1; at <= 80; at += 1) node.after(at * 10, 'go', at) },
    timers: { go(state, node, at) { if (node.id === 'S1' && at === 70) { ${change} } } },
    always: { 'Nothing has changed': ({ S1: state }) => ${holds} },
  }`;

  it.each([
    ['a list in a list', 'all: [[1]]', 'state.all[0].push(2)', 'state.all[0].length === 1'],
    ['an item of a Map', "all: new Map([['a', { b: 1 }]])", "state.all.get('a').b = 2", "state.all.get('a').b === 1"],
    ['a Set', 'all: new Set([1])', 'state.all.delete(1); state.all.add(2)', 'state.all.has(1)'],
    [
      'another order',
      'all: { a: 1, b: 2 }',
      'delete state.all.a; state.all.a = 1',
      "Object.keys(state.all)[0] === 'a'",
    ],
    ['the very same object twice', 'all: [{}, {}]', 'state.all[1] = state.all[0]', 'state.all[0] !== state.all[1]'],
    ['minus nothing', 'all: [0]', 'state.all[0] = -0', 'Object.is(state.all[0], 0)'],
  ])('is asked again when it changes: %s', async (_, state, change, holds) => {
    const { verdicts } = await runModule(claimOf(state, change, holds));
    const broken = verdicts.find(({ claim }) => claim === 'Nothing has changed');
    expect(broken).toMatchObject({ holds: false, at: 700_000 });
  });
});
