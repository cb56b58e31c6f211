/** Code in a scenario, tried in every order: its processes, its chance, and claims about states, steps and messages. */
import { describe, expect, it } from 'vitest';
import { checkVerifiable } from '../../../src/analysis/verify/needs-time.ts';
import { type Limits, Search } from '../../../src/analysis/verify/search.ts';
import { toScenario } from '../../../src/analysis/verify/to-scenario.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { advance, begin } from '../../../src/core/sim/engine/simulation.ts';
import { open, textOf } from '../../sandbox/run-code.ts';

const LIMITS: Limits = { timeouts: 0, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 200_000 };

/** Where a claim breaks, the scenario that shows it is run from its text, as people get it. */
async function verify(text: string, limits: Partial<Limits> = {}) {
  const { scenario, protocol } = await open(text);
  const verifiable = checkVerifiable(scenario, protocol, undefined);
  if (!verifiable.ok) throw new Error(verifiable.error);
  const search = new Search(scenario, protocol, undefined, { ...LIMITS, ...limits });
  const found = search.advance(Number.POSITIVE_INFINITY);
  if (found === undefined) return { ...search.progress, steps: undefined, violated: undefined };
  const shown = toScenario(scenario, protocol, search.system, found);
  if (shown === undefined) throw new Error(`no scenario shows ${JSON.stringify(found)}`);
  const again = await open(printText(shown, protocol));
  const { verdicts } = advance(begin(again.scenario, again.protocol), again.scenario.duration);
  const violated = verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);
  expect(violated).toContain(found.violation.claim);
  return { ...search.progress, steps: found.actions.length, violated: found.violation.claim };
}

const module = (code: string, head = 'custom processes=2') => `${head}\n---\nexport default {\n${code}\n}`;

describe('verify, with code', () => {
  it('looks at every state of an algorithm that keeps its claims', async () => {
    const text = textOf('elections')
      .replace('processes=5', 'processes=3')
      .replace(/\n@.*(?=\n)/g, '');
    expect(await verify(text, { timeouts: 2, crashes: 1 })).toMatchObject({ status: 'complete', violated: undefined });
  });

  it('does not tell states apart by the messages that a process has had from itself', async () => {
    const text = module(
      `state: {},
       start(state, node) { node.after(5, 'again') },
       timers: { again(state, node) { node.after(5, 'again'); if (node.pick([true, false])) node.send(node.id, { type: 'Note' }) } },
       on: { Note() {} },`,
      'custom processes=1',
    );
    // One state for each number of timeouts.
    expect(await verify(text, { timeouts: 2 })).toMatchObject({ status: 'complete', states: 3 });
  });

  it('starts a process first whose trigger at time 0 finds no timer, also without timeouts', async () => {
    const text = module(
      `state: { role: 'new' }, timers: { never() {} },
       always: { 'S1 starts first': (nodes, run) => run.steps[0]?.process !== 'S2' },`,
      'custom processes=2\n@0s trigger S2 timer=never nth=2',
    );
    expect(await verify(text)).toMatchObject({ violated: 'S1 starts first', steps: 0 });
  });

  it('finds the vote that a crash forgets, which chance hardly ever does', async () => {
    const text = textOf('elections')
      .replace('processes=5', 'processes=3')
      .replace(/\n@.*(?=\n)/g, '')
      .replace("durable: ['term', 'vote']", "durable: ['term']");
    expect((await verify(text, { timeouts: 2, crashes: 1 })).violated).toMatch(/^At most one/);
  });

  it('tries every choice, and finds a seed that makes the one that matters', async () => {
    const text = module(`
      state: { colour: 'white' },
      start(state, node) { state.colour = node.pick(['red', 'green', 'blue']) },
      always: { 'Not both are blue'(nodes) { return !Object.values(nodes).every(({ colour }) => colour === 'blue') } },`);
    expect(await verify(text)).toMatchObject({ violated: 'Not both are blue', steps: 0 });
  });

  it('finds a seed for what is picked in a handler, and after a restart', async () => {
    const text = module(`
      state: { lives: 0, first: 0, second: 0 },
      durable: ['lives', 'first'],
      start(state, node) { state.lives += 1; node.after(100, 'pick') },
      timers: { pick(state, node) { state[state.lives === 1 ? 'first' : 'second'] = node.pick([1, 2, 3, 4, 5, 6]) } },
      always: { 'No two sixes': (nodes) => Object.values(nodes).every(({ first, second }) => first + second !== 12) },`);
    expect(await verify(text, { timeouts: 2, crashes: 1 })).toMatchObject({ violated: 'No two sixes', steps: 4 });
  });

  const RELAY = `
    state: { got: 0 },
    start(state, node) { if (node.id === 'S1') { node.send('S2', { type: 'A' }); node.send('S2', { type: 'B' }) } },
    on: { A(state) { state.got += 1 }, B(state) { state.got += 1 } },`;

  it.each([
    [
      'in flight',
      "'B never waits alone'(_, run) { return run.inFlight.length !== 1 || run.inFlight[0].type !== 'B' }",
      {},
      1,
    ],
    [
      'lost',
      "'Something is in flight or got'(nodes, run) { return run.inFlight.length + nodes.S2.got > 1 }",
      { losses: 1 },
      1,
    ],
    ['sent', "'Two are sent'(_, run) { return run.sent < 2 }", {}, 0],
    ['delivered twice', "'Each counts once'(nodes) { return nodes.S2.got < 3 }", { duplicates: 1 }, 3],
  ] as const)('shows claims the messages that are %s', async (_, claim, limits, steps) => {
    const { violated, steps: taken } = await verify(module(`${RELAY}\nalways: { ${claim} },`), limits);
    expect([violated !== undefined, taken]).toEqual([true, steps]);
    const harmless = await verify(
      module(`${RELAY}\nalways: { 'Few are got'(nodes) { return nodes.S2.got < 4 } },`),
      limits,
    );
    expect(harmless.status).toBe('complete');
  });

  it('shows claims the steps of crashed processes and the operations of clients', async () => {
    const text = `custom processes=1 clients=1\n@0s C1 write x=a\n---\nexport default {
      state: { x: null },
      on: { write(state, node, message) { state.x = message.value; node.step('stored', { value: message.value }); node.reply(message, { ok: true }) } },
      always: { 'What is acknowledged is kept'(nodes, run) {
        return run.operations.every((one) => one.status !== 'ok') || run.steps.length === 0 || nodes.S1.x === 'a' } },
    }`;
    expect(await verify(text, { crashes: 0 })).toMatchObject({ status: 'complete', violated: undefined });
    expect((await verify(text, { crashes: 1 })).violated).toBe('What is acknowledged is kept');
  });

  it('asks claims about a protocol of the lab', async () => {
    const text = `raft processes=3 clients=0\n---\nexport default {
      always: { 'S1 never leads'(nodes) { return nodes.S1.role !== 'leader' } } }`;
    expect(await verify(text, { timeouts: 1 })).toMatchObject({ violated: 'S1 never leads' });
  });

  it.each([
    ['a process', "start(state, node) { state.at = node.now }, state: { at: 0 }, always: { 'Yes'() { return true } },"],
    ['a claim', "start(state, node) {}, always: { 'Soon'(_, run) { return run.now < 5 } },"],
    [
      'a claim about steps',
      "start(state, node) { node.step('began') }, always: { 'Soon'(_, run) { return run.steps.every(({ at }) => at < 5) } },",
    ],
  ])('says so where %s reads the time', async (_, code) => {
    await expect(verify(module(code))).rejects.toThrow(/here time is left aside/);
  });
});
