/** Every order within a budget: what is found shows in an ordinary run, and what is not found is not there. */
import { describe, expect, it } from 'vitest';
import { checkVerifiable } from '../../../src/analysis/verify/needs-time.ts';
import { type Limits, Search } from '../../../src/analysis/verify/search.ts';
import { toScenario } from '../../../src/analysis/verify/to-scenario.ts';
import type { Scenario } from '../../../src/core/model/scenario.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { parseScenario } from '../../../src/core/scenario/text-or-json.ts';
import { advance, begin } from '../../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../../src/core/sim/protocol.ts';
import { loadFor } from '../../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../../src/protocols/loading.ts';
import { KNOWN_RESULTS } from './known-results.ts';

const LIMITS: Limits = { timeouts: 0, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 1_000_000 };

async function open(text: string): Promise<{ readonly scenario: Scenario; readonly protocol: ProtocolDefinition }> {
  await loadFor(text);
  const scenario = parseScenario(text, loaded);
  const protocol = scenario.ok ? protocolOf(scenario.value) : undefined;
  if (!scenario.ok || protocol === undefined) throw new Error(JSON.stringify(scenario));
  return { scenario: scenario.value, protocol };
}

function searchAll(scenario: Scenario, protocol: ProtocolDefinition, limits: Partial<Limits>) {
  const search = new Search(scenario, protocol, undefined, { ...LIMITS, ...limits });
  const found = search.advance(Number.POSITIVE_INFINITY);
  const shown = found === undefined ? undefined : toScenario(scenario, protocol, search.system, found);
  return { ...search.progress, found, shown };
}

describe('verify', () => {
  it.each(KNOWN_RESULTS)('finds what breaks without $flaw in $lines.0, and its scenario shows it', async (known) => {
    const { scenario, protocol } = await open([...known.lines, `break ${known.flaw}`].join('\n'));
    const { found, shown } = searchAll(scenario, protocol, known.limits);
    expect(found?.violation.claim).toBe(known.breaks);
    // As people get it: through its text.
    const again = await open(printText(shown ?? scenario, protocol));
    const { verdicts } = advance(begin(again.scenario, protocol), again.scenario.duration);
    expect(verdicts.find(({ claim }) => claim === known.breaks)?.holds).toBe(false);
  });

  it('looks at all that can happen where nothing is broken', async () => {
    const { scenario, protocol } = await open('raft processes=3 clients=0');
    expect(searchAll(scenario, protocol, { timeouts: 1, crashes: 1 })).toMatchObject({
      status: 'complete',
      found: undefined,
    });
  });

  it.each([
    'consensus processes=P1,A1,A2 clients=1\n@0s C1 write x=a',
    'consensus processes=P1,A1,A2,A3 clients=1\n@0s C1 write x=a\nbreak invent-value',
    'consensus processes=P1,P2,A1,A2 clients=2\n@0s C1 write x=a\n@0s C2 write x=b\nbreak minority-quorum',
  ])('comes to the same where one order of names stands for all: %s', async (text) => {
    const { scenario, protocol } = await open(text);
    const reduced = searchAll(scenario, protocol, {});
    const full = searchAll(scenario, { ...protocol, interchangeable: () => [] }, {});
    const outcome = ({ depth, status, found }: typeof full) => [
      ...[depth, status, found?.violation.claim, found?.actions.length],
    ];
    expect(outcome(reduced)).toEqual(outcome(full));
    expect(reduced.states).toBeLessThan(full.states);
  });

  it.each([
    ['raft processes=3 clients=0', { timeouts: 2 }],
    ['raft processes=3 clients=1\n@0s C1 write x=a\nbreak commit-without-majority', { timeouts: 1 }],
    ['two-phase-commit processes=3 clients=1\n@0s C1 write x=a', { timeouts: 1, crashes: 1 }],
    ['two-phase-commit processes=3 clients=1\n@0s C1 write x=a\nbreak forget-vote', { timeouts: 1, crashes: 1 }],
    ['chain processes=M1,S1,S2 clients=1\n@0s C1 write x=a\nnetwork fifo=true', { duplicates: 1 }],
    ['chain processes=M1,S1,S2 clients=0\nnetwork fifo=true', { timeouts: 1, duplicates: 1 }],
    ['fencing processes=K1,S1,R1', { timeouts: 3, crashes: 1 }],
  ])(
    'reaches the same states, with fewer steps, where independent steps are taken in one order: %s',
    async (text, limits) => {
      const { scenario, protocol } = await open(text);
      const [reduced, full] = (['all', 'no-sleep-sets'] as const).map((reductions) => {
        const search = new Search(scenario, protocol, undefined, { ...LIMITS, ...limits }, { reductions });
        const found = search.advance(Number.POSITIVE_INFINITY);
        const { transitions, ...progress } = search.progress;
        return { outcome: { ...progress, violated: found?.violation, steps: found?.actions.length }, transitions };
      });
      expect(reduced?.outcome).toEqual(full?.outcome);
      expect(reduced?.transitions).toBeLessThan(full?.transitions ?? 0);
    },
  );

  it('duplicates no message where the transport delivers each once', async () => {
    const { scenario, protocol } = await open('raft processes=2 clients=0\nnetwork transport=reliable');
    const [none, some] = [0, 1].map((duplicates) => searchAll(scenario, protocol, { timeouts: 1, duplicates }).states);
    expect(some).toBe(none);
  });

  it('takes no server out of a chain while it can answer reads, and says that no lease ends', async () => {
    const { scenario, protocol } = await open('chain processes=3\n@0s C1 write x=a\n@0s C1 read x\nnetwork fifo=true');
    // Suspicions are the only timeouts: fewer states.
    expect(searchAll(scenario, { ...protocol, timers: [] }, { timeouts: 1 })).toMatchObject({
      status: 'complete',
      found: undefined,
    });
    expect(checkVerifiable(scenario, protocol, undefined)).toMatchObject({
      value: expect.stringContaining('depends on clocks'),
    });
  });

  it('says what depends on clocks', async () => {
    const lease = await open('lease');
    expect(checkVerifiable(lease.scenario, lease.protocol, undefined)).toEqual({
      ok: false,
      error: '“Leases” depends on clocks, and here time is left aside',
    });
    const raft = await open('raft\nset reads=lease');
    expect(checkVerifiable(raft.scenario, raft.protocol, undefined).ok).toBe(false);
  });

  it('says which claims need more of a message than there is', async () => {
    const { scenario, protocol } = await open('links\nnetwork transport=reliable');
    expect(() => searchAll(scenario, protocol, { timeouts: 1 })).toThrow(/at-most-once tells messages apart/);
    const detector = await open('ping-heartbeat');
    expect(checkVerifiable(detector.scenario, detector.protocol, undefined)).toMatchObject({
      error: expect.stringContaining('asks which messages are lost'),
    });
  });
});
