/** Servers that take time, random arrivals and the long tail. */
import { describe, expect, it } from 'vitest';
import { takeOver } from '../../../src/core/hand/play.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { eventsOfKind } from '../../../src/core/sim/define/work.ts';
import { beginLean } from '../../../src/core/sim/engine/lean.ts';
import { advance, amend, runToEnd, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { eventsOf, printed, printedWorld, scenarioOf, whole } from '../../laws/run.ts';
import { run } from '../../sandbox/run-code.ts';
import { runText } from '../../support/gallery-run.ts';

const THREE_MESSAGES = `---
export default {
  state: {},
  start(state, node) { if (node.id === 'S1') for (const n of [1, 2, 3]) node.send('S2', { type: 'Job', n }) },
  on: { Job() {} },
}`;
const meanOf = (values: number[]) => values.reduce((a, b) => a + b) / values.length;

it.each([
  ['model service=10ms', '1@11 2@21 3@31'],
  ['model service=10ms queue=2', 'overflow@1 1@11 2@21'],
  ['model service=10ms\n@15ms..20ms crash S2', '1@11 crashed@15 crashed@15'],
  ['model service=10ms\n@15ms..40ms pause S2', '1@11 2@46 3@56'],
  ['model service=10ms\n@0s..40ms pause S2', '1@50 2@60 3@70'],
  ['model service=10ms\n@0s snooze S2\n@5ms cut S1-S2', '1@11 2@21 3@31'],
  ['model service=10ms\n@15ms hold', '1@11 2@15 3@15'],
  ['model service=10ms\n@0s..5ms hold\n@2ms deliver S1-S2.3', '3@2 1@15 2@25'],
  ['model service=10ms\n@5ms..15ms slow S2 by=5ms', '1@11 2@26 3@36'],
  ['@0s..5ms slow S2 by=10ms', '1@11 2@11 3@11'],
  ['model service=2ms queue=2\nnetwork transport=reliable', 'overflow@1 1@3 2@5 3@8'],
])('with %j, three messages end as %s', async (lines, expected) => {
  const { trace } = await run(`custom processes=2 duration=1s\nnetwork delay=1ms\n${lines}\n${THREE_MESSAGES}`);
  const ends = [...eventsOfKind(trace, 'receive'), ...eventsOfKind(trace, 'lost')].sort((a, b) => a - b);
  const nameOf = (id: number) => (trace.kind(id) === 'lost' ? trace.word(id) : trace.number(id));
  expect(ends.map((id) => `${nameOf(id)}@${trace.at(id) / 1000}`).join(' ')).toBe(expected);
});

describe('one server at a load of ½', () => {
  const traceOf = (model: string, network = '') => {
    const { scenario, protocol } = scenarioOf(`rpc duration=40s
network delay=0s ${network}
model arrivals=random ${model}
set style=asynchronous
@0s..40s every=4ms C1 append x=1`);
    return advance(beginLean(scenario, protocol, { judges: false }), scenario.duration).trace;
  };
  const staysIn = (trace: Simulation['trace'], lane = 0) =>
    eventsOfKind(trace, 'receive')
      .filter((id) => trace.lane(id) === lane)
      .map((id) => (trace.at(id) - trace.at(trace.cause(id))) / 1000);

  it.each([
    ['M/D/1', 'fixed', 2 + (2 * 0.5) / (2 * (1 - 0.5))],
    ['M/M/1', 'random', 2 / (1 - 0.5)],
  ])('keeps a message as long as the formula for %s says', (_, times, ms) => {
    const trace = traceOf(`service=2ms serviceTimes=${times}`);
    expect(meanOf(staysIn(trace)) / ms).toBeCloseTo(1, 1);
    expect(meanOf(staysIn(trace, trace.serverCount))).toBe(0);
  });

  it('gets one message in a hundred later than the tail', () => {
    const stays = staysIn(traceOf('', 'tail=9ms'));
    expect(meanOf(stays.map((ms) => Number(ms > 9)))).toBeCloseTo(0.01, 2);
  });
});

it('makes the load balancer’s own arrivals and service random, so that each server is M/M/1', () => {
  const { trace, scenario } = runText(`load-balancer duration=210s
network delay=0s
model arrivals=random serviceTimes=random
set policy=random rate=100 service=10ms timeout=10s`);
  const meanTimeOf = (step: string) =>
    meanOf(
      trace
        .steps(step)
        .slice(0, 20_000)
        .map((id) => trace.at(id) / 1000),
    );
  const load = 1 / scenario.processes.filter((id) => id.startsWith('S')).length;
  expect((meanTimeOf('answered') - meanTimeOf('ask')) / (10 / (1 - load))).toBeCloseTo(1, 1);
});

describe('under load', () => {
  const served = (header: string, clients: number, op: string) => {
    const lines = Array.from({ length: clients }, (_, index) => `@500ms..1.5s every=2ms C${index + 1} ${op} x`);
    const { trace } = runText(
      [`${header} clients=${clients} duration=1.5s`, 'network delay=100us', 'model service=2ms', ...lines].join('\n'),
    );
    return trace.operations.filter(({ status }) => status === 'ok').length;
  };

  it('CRAQ serves three times the reads of a chain', () => {
    expect(served('craq', 6, 'read') / served('chain', 6, 'read')).toBeCloseTo(3, 1);
  });

  it('Raft’s leader saturates', () => {
    const half = served('raft', 4, 'write');
    expect(half).toBeGreaterThan(50);
    expect(served('raft', 8, 'write')).toBeLessThan(1.1 * half);
  });
});

describe('a run with all of it', () => {
  const TEXT = `raft duration=1s
network tail=20ms transport=reliable
model service=2ms serviceTimes=random queue=4 arrivals=random
@100ms..900ms every=20ms C1 write x
@400ms..600ms slow leader by=10ms
@500ms..550ms pause leader`;
  const { scenario, protocol } = scenarioOf(TEXT);
  const full = whole(scenario, protocol, 20);

  it('prints as it was written, without defaults', () => {
    expect(printText(scenario, protocol)).toBe(TEXT);
    const loose = TEXT.replace('serviceTimes=random', 'service-times: Random').replace('by=10ms', 'by 10 ms');
    expect(scenarioOf(loose).scenario).toEqual(scenario);
    expect(scenarioOf('raft\nmodel service=0s queue=1000 arrivals=fixed').scenario).toEqual(
      scenarioOf('raft').scenario,
    );
  });

  it.each([true, false])('is the same when lean (judges: %s)', (judges) => {
    const lean = advance(beginLean(scenario, protocol, { judges }), scenario.duration);
    expect(eventsOf(lean)).toEqual(eventsOf(full));
    expect([lean.verdicts, lean.matches]).toEqual(judges ? [full.verdicts, full.matches] : [[], []]);
    // A log's storage is shared with its later versions, so only its description is compared.
    const worldOf = (one: Simulation, at: number) =>
      JSON.parse(printedWorld(one, at), (key, value) => (key === 'stable' ? null : value));
    for (const at of [1_000_000, 520_000, 580_000]) expect(worldOf(lean, at)).toEqual(worldOf(full, at));
  });

  it('keeps its past when it is taken over, and amends like a new run', () => {
    for (const edited of [takeOver(scenario, 579_000), scenarioOf(`${TEXT}\n@579ms crash leader`).scenario]) {
      const fresh = runToEnd(edited, protocol);
      expect(printed(advance(amend(full, edited), edited.duration))).toBe(printed(fresh));
      const past = full.trace.countAt(578_999);
      expect(eventsOf(fresh).slice(0, past)).toEqual(eventsOf(full).slice(0, past));
    }
  });

  it('has other arrivals under another seed', () => {
    const { scenario, protocol } = scenarioOf(
      'rpc duration=1s\nmodel arrivals=random\n@0s..1s every=200ms C1 append x=1',
    );
    const lastWith = (seed: number) => runToEnd({ ...scenario, seed }, protocol).trace.operations.at(-1)?.invoke;
    expect(lastWith(1)).not.toBe(lastWith(2));
  });
});

it.each([
  ['model timing=synchronous\nnetwork tail=1ms', 'a long tail has no bound'],
  ['model gst=1s\n@0s slow S1 by=1ms', 'excludes slow'],
  ['model queue=0', 'from 1 to 10000'],
  ['@1s..2s slow S2', 'slow S2 by=20ms'],
])('refuses %j', (lines, message) => {
  expect(() => scenarioOf(`raft\n${lines}`)).toThrow(message);
});
