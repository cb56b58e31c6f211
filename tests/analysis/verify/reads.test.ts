/** The search keeps, and asks a claim again for, only what the claim reads. */
import { describe, expect, it } from 'vitest';
import { type Limits, Search } from '../../../src/analysis/verify/search.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import type { Monitor } from '../../../src/core/sim/protocol/claims.ts';
import { answeredProtocol } from '../../../src/sandbox/index.ts';
import { broken, type Opened, open } from '../../sandbox/run-code.ts';

const LIMITS: Limits = { timeouts: 0, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 10_000 };

/** S1 greets the three others. Each notes that in a step `noise`, and S2 also in a step `signal`. */
const code = (claim: string) => `export default {
  state: { isGreeted: false, list: [], other: [], never: false },
  durable: ['isGreeted'],
  start(state, node) { if (node.id === 'S1') node.broadcast({ type: 'Hello' }) },
  on: {
    Hello(state, node) {
      state.isGreeted = true
      state.other = state.list
      node.step('noise')
      if (node.id === 'S2') node.step('signal')
    },
  },
  always: { Claim: (nodes, run) => ${claim} },
}`;

const own = (claim: string) => open(`custom processes=4\n---\n${code(claim)}`);

/** The claim is an exercise's, and runs in another interpreter than the processes. */
async function exercise(claim: string): Promise<Opened> {
  const { scenario } = await own(claim);
  return { scenario, protocol: answeredProtocol(code(claim), code('true')) };
}

function search({ scenario, protocol }: Opened, limits: Partial<Limits> = {}) {
  let asked = 0;
  const monitors = protocol.monitors.map((monitor): Monitor => {
    const { untimed } = monitor;
    if (untimed === undefined) return monitor;
    const judge: typeof untimed.judge = (...given) => {
      asked += 1;
      return untimed.judge(...given);
    };
    return { ...monitor, untimed: { ...untimed, judge } };
  });
  const one = new Search(scenario, { ...protocol, monitors }, undefined, { ...LIMITS, ...limits });
  const found = one.advance(Number.POSITIVE_INFINITY);
  return { asked, states: one.progress.states, steps: found?.actions.length };
}

describe.each([own, exercise].map((opened) => [opened.name, opened] as const))('fields of states (%s)', (_, opened) => {
  it('do not make the search ask again where the claim has not read them', async () => {
    const claim = 'nodes.S2.isGreeted ? !nodes.S3.isGreeted || !nodes.S3.never : !nodes.S4.never';
    expect(search(await opened(claim))).toEqual({ asked: 3, states: 8, steps: undefined });
  });

  it('count where the claim reads them only in some states', async () => {
    const claim = '!nodes.S2.isGreeted || !nodes.S3.isGreeted || nodes.S4.isGreeted';
    expect(search(await opened(claim)).steps).toBe(2);
  });

  it('count for a process that is down', async () => {
    expect(search(await opened('!run.crashed.S3?.isGreeted'), { crashes: 1 }).steps).toBe(2);
  });
});

describe('the claim of an exercise', () => {
  it('sees that two fields have become one object', async () => {
    expect(search(await exercise('nodes.S3.list !== nodes.S3.other')).steps).toBe(1);
  });

  it('tells two processes in equal states apart, in a run as in the search', async () => {
    const opened = await exercise('nodes.S3 !== nodes.S4');
    expect(broken(runToEnd(opened.scenario, opened.protocol))).toEqual([]);
    expect(search(opened).steps).toBeUndefined();
  });
});

describe('steps', () => {
  // Without the order of the three steps `noise` there are 8 states, and with it 16.
  it.each([
    [8, "run.steps.filter((step) => step.name === 'signal').length"],
    [8, "run.steps.some(({ name, process }) => name === 'signal' && process === 'S2')"],
    [8, "run.steps.findLast((s) => s.name === 'signal' || (s.name === 'other' && s.value))"],
    [16, "run.steps.find((step) => step.name === 'signal' || step.name === 'noise')"],
    [16, "run.steps.filter((step) => (step.name === 'signal' && step.value) || step.process === 'S3')"],
    [16, "run.steps.filter((step) => step.process === 'S3' && step.name === 'signal')"],
    [16, "run.steps.filter((step) => step.name !== 'signal')"],
    [16, "run.steps.filter((step, index) => step.name === 'signal' && index > 1)"],
    [16, "run.steps.filter((step) => (step.name === 'signal', true))"],
    [16, "run.steps.filter(({ process: name }) => name === 'S3')"],
    [16, "run.steps.filter(({ name, value = 1 }) => name === 'signal')"],
    [16, "[{ name: 'signal' }].map((other) => run.steps.filter((step) => other.name === 'signal'))"],
    [16, "run.steps.filter(function (step) { return step.name === 'signal' && arguments[1] > 1 })"],
    [16, "run.steps.findIndex((step) => step.name === 'signal')"],
    [16, "[].filter.call(run.steps, (step) => step.name === 'signal')"],
    [16, 'run.steps.filter(Boolean)'],
    [16, 'Object.keys(run.steps)'],
    [16, '1 in run.steps'],
  ])('make %i states for %s', async (states, reading) => {
    expect(search(await own(`[${reading}].length === 1`))).toMatchObject({ states, steps: undefined });
  });

  it('are all there for a claim that wants all only after a certain one', async () => {
    const claim = "!run.steps.some((step) => step.name === 'signal') || run.steps[0].process !== 'S4'";
    expect(search(await own(claim)).steps).toBe(2);
  });
});
