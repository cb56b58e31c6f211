import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Fault, Scenario } from '../../src/core/model/scenario.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { counter } from '../support/counter.ts';
import { expectSame } from '../support/expect-same.ts';
import { scenarioArbitrary } from '../support/scenario-arbitrary.ts';
import { protocols } from '../support/tested-protocols.ts';
import { trials } from '../support/trials.ts';
import { BROKEN_CLAIM, eventsOf, printed, whole } from './run.ts';

const checked = counter();
const SECOND = 1_000_000;

afterEach(() => {
  vi.restoreAllMocks();
});

describe.each(protocols)('a run of $id', (protocol) => {
  const RUNS = trials(protocol, 8);
  const bounds = { duration: 1.5 * SECOND, faults: 6, requests: 3, flaws: true };
  const scenarios = scenarioArbitrary(protocol, { ...bounds, transports: true, wipes: true });

  it('is the same for the same scenario, asks neither the wall clock nor Math.random, and keeps its past when its future is edited', async () => {
    await fc.assert(
      fc.property(scenarios, fc.double({ min: 0.1, max: 1, noNaN: true }), (scenario, share) => {
        const simulation = whole(scenario, protocol);
        const first = printed(simulation);
        const refuse = () => {
          throw new Error('a run asked the world outside');
        };
        const spies = [vi.spyOn(Date, 'now'), vi.spyOn(Math, 'random'), vi.spyOn(performance, 'now')];
        for (const spy of spies) spy.mockImplementation(refuse);
        const second = printed(whole(scenario, protocol));
        for (const spy of spies) spy.mockRestore();
        expect(second).toBe(first);
        const at = Math.floor(share * scenario.duration);
        const [process = 'S1'] = scenario.processes;
        const isolated = whole(
          { ...scenario, faults: [...scenario.faults, { kind: 'isolate', process, at }] },
          protocol,
        );
        const past = (events: string[]) => events.filter((event) => (JSON.parse(event) as { at: number }).at < at);
        expect(past(eventsOf(isolated))).toEqual(past(eventsOf(simulation)));
      }),
      RUNS,
    );
  });

  it('has the same randomness for messages that an edit does not touch', async () => {
    // On reliable links a message may have to wait for an earlier one, and acknowledgements share the links.
    await fc.assert(
      fc.property(scenarioArbitrary(protocol, bounds), (scenario) => {
        const [a = 'S1', b = 'S2'] = [...scenario.processes, ...scenario.clients];
        // Before and after `gst` the same message has other randomness: when it is sent decides.
        const { gst: _, ...model } = scenario.model;
        const calm: Scenario = { ...scenario, model, faults: [], network: { ...scenario.network, fifo: false } };
        const cut: Fault = { kind: 'cut', from: a, to: b, bothWays: false, at: 0 };
        const flights = (of: Scenario) => flightsOf(whole(of, protocol));
        const [usual, without] = [flights(calm), flights({ ...calm, faults: [cut] })];
        for (const [message, flight] of without) {
          if (message.startsWith(`${a}-${b}.`) || !usual.has(message)) continue;
          expectSame(flight, usual.get(message));
          checked.add('flights');
        }
      }),
      RUNS,
    );
  });

  it('breaks no safety claim under random faults while every rule is kept', async () => {
    const careful = scenarioArbitrary(protocol, { duration: 3 * SECOND, faults: 10, requests: 4, transports: true });
    await fc.assert(
      fc.property(careful, (scenario) => {
        const broken = whole(scenario, protocol).verdicts.filter(
          ({ type, holds }) => type === 'safety' && holds === false,
        );
        expect(broken, `${BROKEN_CLAIM}\n${printText(scenario, protocol)}\n`).toEqual([]);
      }),
      trials(protocol, 20, 6),
    );
  });
});

/** By message: how long it was under way, or why it was lost. */
function flightsOf({ trace }: ReturnType<typeof whole>): Map<string, string> {
  const flights = new Map<string, string>();
  for (let id = 0; id < trace.length; id += 1) {
    const kind = trace.kind(id);
    if (kind !== 'receive' && kind !== 'lost') continue;
    const send = trace.cause(id);
    flights.set(`${trace.address(id)}#${trace.copy(id)}`, `${kind} ${trace.at(id) - trace.at(send)}`);
  }
  return flights;
}

checked.atLeast({ flights: 1000 });
