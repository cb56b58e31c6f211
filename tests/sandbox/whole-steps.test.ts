/** Claims of code are asked after whole steps, and likely mistakes in code get a warning. */
import { describe, expect, it } from 'vitest';
import { shrink } from '../../src/analysis/explore/shrink.ts';
import { hitIn, type Target } from '../../src/analysis/explore/target.ts';
import { isWarning } from '../../src/story/warnings.ts';
import { sample } from '../analysis/verify/run-verify.ts';
import { broken, open, run, runModule } from './run-code.ts';

describe('a claim', () => {
  const money = sample('money-in-flight');

  it('is not asked between a handler and its own sends', async () => {
    expect(broken(await run(money))).toEqual([]);
  });

  it('sees a message in flight that a reliable link sends again', async () => {
    const dropped = (network: string) => run(money.replace('---', `${network}\n@0s drop S1-S2.1\n---`));
    expect(broken(await dropped('network transport=reliable'))).toEqual([]);
    expect(broken(await dropped(''))).toHaveLength(1);
  });

  it('and a situation see the steps of a handler together with its state', async () => {
    const { verdicts, matches } = await runModule(`export default {
      state: { n: 0 }, start(state, node) { node.after(5, 't') },
      timers: { t(state, node) { state.n += 2; node.step('one'); node.step('one') } },
      always: { Counted: (nodes, run) => Object.values(nodes).reduce((sum, { n }) => sum + n, 0) === run.steps.length },
      sometimes: { Odd: (_, run) => run.steps.length % 2 === 1 } }`);
    expect([verdicts.map(({ holds }) => holds), matches]).toEqual([[true, true, true], []]);
  });

  it('points at the event of the step that breaks it', async () => {
    const { verdicts, trace } = await runModule(`export default {
      start(state, node) { node.after(5, 't') }, timers: { t(state, node) { for (const name of 'abc') node.step(name) } },
      always: { 'No b': (_, run) => run.steps.every(({ name }) => name !== 'b') } }`);
    expect(verdicts[1]?.events.map((id) => trace.event(id))).toMatchObject([{ name: 'b' }]);
  });

  it('is asked when the processes have started, though the first event mends it', async () => {
    const { verdicts } = await runModule(
      `export default { state: { ok: false }, start(state, node) { node.after(5, 't') },
        timers: { t(state) { state.ok = true } }, always: { Ok: (nodes) => nodes.S1.ok } }`,
      'custom processes=1',
    );
    expect(verdicts[1]).toMatchObject({ holds: false, at: 0 });
  });
});

describe('a warning', () => {
  const warnings = async (handler: string) => {
    const { verdicts } = await runModule(
      `export default {
      state: { n: 0, best: null, log: [] }, start(state, node) { node.after(5, 't') }, on: { M() {} },
      timers: { u() {}, ${handler} } }`,
      'custom duration=1s\n@9ms..10ms crash S1',
    );
    return verdicts.filter(isWarning).map(({ message }) => message);
  };

  it.each([
    ['t: (state) => ({ ...state, n: 1 })', 'what a handler returns is ignored'],
    ['t() { return { n: 1 } }', 'what a handler returns is ignored'],
    ['t(s) { s = { ...s, n: 1 } }', 'assigning to the parameter'],
    ["t(_, node) { node.broadcast({ type: 'M', far: [Infinity] }) }", 'Infinity becomes null'],
    ["t(_, node) { node.step('s', { mean: 0 / 0 }) }", 'NaN becomes null'],
    ["t(_, node) { node.after(9, 'u', -Infinity) }", '-Infinity becomes null'],
  ])('names the line of %s', async (handler, words) => {
    expect(await warnings(handler)).toEqual([expect.stringContaining(`Warning: S1, line 6: ${words}`)]);
  });

  it.each([
    't: (state) => state',
    't: (state) => ({ ...state })',
    't: (state) => (state.best = { n: 1 })',
    't: (state) => (state.log[0] = { n: 1 })',
    't: (state) => Object.assign(state, { n: 1 })',
    't(state) { state.n = Infinity }',
  ])('is not given for %s', async (handler) => {
    expect(await warnings(handler)).toEqual([]);
  });
});

describe('shrinking', () => {
  async function smallest(text: string, id: string) {
    const { scenario, protocol } = await open(text);
    const target: Target = { kind: 'claim', id, title: id };
    const hit = hitIn(scenario, protocol, target);
    if (hit === undefined) throw new Error('the scenario does not break the claim');
    return [...shrink({ scenario, hit }, protocol, target)].at(-1)?.smallest;
  }

  it('keeps the failure, and does not turn it into an error', async () => {
    const text = sample('shrinks-too-far').replace('---', '@0s delay S1-S2.1 by=20ms\n---');
    expect(await smallest(text, 'stamps grow')).toMatchObject({
      scenario: { processes: ['S1', 'S2'] },
      hit: { message: 'It does not hold here.' },
    });
  });

  it('does not break a claim about the end by taking away what the run is to do', async () => {
    const text = `custom processes=2\n@5ms trigger S1 timer=go\n@0s drop S1-S2.1\n@1s..2s pause S1\n---
      export default { state: { has: false }, on: { M(state) { state.has = true } },
        timers: { go(state, node) { node.send('S2', { type: 'M' }) } }, atEnd: { Has: (nodes) => nodes.S2.has } }`;
    expect((await smallest(text, 'Has'))?.scenario.faults.map(({ kind }) => kind)).toEqual(['trigger', 'drop']);
  });
});
