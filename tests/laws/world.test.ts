/** The world at a moment says what the trace says. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PersistentVector } from '../../src/core/base/persistent-vector.ts';
import type { EventId } from '../../src/core/model/trace/trace-event.ts';
import { advance, begin, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import type { ProcessState, World } from '../../src/core/sim/world.ts';
import { counter } from '../support/counter.ts';
import { expectSame } from '../support/expect-same.ts';
import { scenarioArbitrary } from '../support/scenario-arbitrary.ts';
import { protocols } from '../support/tested-protocols.ts';
import { trials } from '../support/trials.ts';
import { whole } from './run.ts';

const checked = counter();

/** What can be told of a process and of messages from the events up to a moment alone. */
interface Account {
  readonly status: Record<string, string>;
  readonly clock: Record<string, { readonly offset: number; readonly drift: number }>;
  readonly lamport: Record<string, number>;
  readonly vector: Record<string, Readonly<Record<string, number>>>;
  readonly sent: Record<string, number>;
  /** Sends whose first copy has neither arrived nor been lost. */
  readonly open: Set<EventId>;
  events: number;
}

function accountOf({ trace }: Simulation, at: number): Account {
  const each = <Value>(value: Value) => Object.fromEntries(trace.lanes.map((id) => [id, value]));
  const account: Account = {
    ...{ status: each('up'), clock: each({ offset: 0, drift: 0 }), lamport: each(0), vector: each({}) },
    ...{ sent: {}, open: new Set<EventId>(), events: 0 },
  };
  const statuses: Readonly<Record<string, string>> = { crash: 'crashed', restart: 'up', pause: 'paused', resume: 'up' };
  for (let id = 0; id < trace.length && trace.at(id) <= at; id += 1) {
    const event = trace.event(id);
    const process = event.process ?? '';
    account.events = id + 1;
    if (statuses[event.kind] !== undefined) account.status[process] = statuses[event.kind] ?? '';
    if (event.kind === 'clock') account.clock[process] = { offset: event.offset, drift: event.drift };
    if (['send', 'receive', 'timer', 'step'].includes(event.kind)) {
      account.lamport[process] = event.lamport ?? 0;
      account.vector[process] = event.vector ?? {};
    }
    if (event.kind === 'send') {
      const link = `${process}-${event.to}`;
      account.sent[link] = (account.sent[link] ?? 0) + 1;
      account.open.add(id);
    }
    if ((event.kind === 'receive' || event.kind === 'lost') && event.copy === undefined)
      account.open.delete(event.cause ?? -1);
  }
  return account;
}

function checkProcess(account: Account, state: ProcessState, world: World, lanes: readonly string[]): void {
  const { id, status, lamport, vector, clock } = state;
  const { offset, drift } = account.clock[id] ?? { offset: 0, drift: 0 };
  expectSame(status, account.status[id]);
  expectSame(lamport, account.lamport[id]);
  expectSame(vector.length, lanes.length);
  for (const [index, lane] of lanes.entries()) expectSame(vector[index], account.vector[id]?.[lane] ?? 0);
  expectSame(clock.offset, offset);
  expectSame(clock.drift, drift);
  expectSame(clock.reading, offset + world.at + Math.floor((drift * world.at) / 1_000_000));
  if (status === 'crashed') expectSame(state.timers.length, 0);
  if (status !== 'paused') {
    expectSame(state.inbox.length, 0);
    for (const { dueAt } of state.timers) expectSame(dueAt > world.at, true);
  }
}

/** A list may hold what later versions of it wrote behind its end. */
function textOf(world: World): string {
  return JSON.stringify(world, (_, value) => (value instanceof PersistentVector ? value.slice(0) : value));
}

describe.each(protocols)('the world of $id at a moment', (protocol) => {
  const scenarios = scenarioArbitrary(protocol, { duration: 1_200_000, faults: 8, requests: 2, wipes: true });

  it('agrees with the events up to then: statuses, clocks, counts, messages under way', async () => {
    await fc.assert(
      fc.property(
        scenarios,
        fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 1, maxLength: 5 }),
        fc.array(fc.nat(), { maxLength: 4 }),
        (scenario, shares, events) => {
          const simulation = whole(scenario, protocol);
          const { trace } = simulation;
          const moments = [
            ...shares.map((part) => Math.floor(part * scenario.duration)),
            ...events.map((event) => trace.at(event % trace.length)),
          ];
          for (const at of moments) {
            const world = worldAt(simulation, at);
            const account = accountOf(simulation, at);
            expect([world.at, world.events]).toEqual([at, account.events]);
            for (const process of world.processes) checkProcess(account, process, world, trace.lanes);
            for (const { from, to, sent } of world.links) expectSame(sent, account.sent[`${from}-${to}`] ?? 0);
            const waiting = world.processes.flatMap(({ inbox }) => inbox);
            const firsts = [...world.flights, ...waiting].filter(({ copy }) => copy === 1);
            expect(firsts.map(({ send }) => send).sort((a, b) => a - b)).toEqual([...account.open]);
            for (const flight of world.flights) {
              expectSame(trace.address(flight.send), flight.message);
              expectSame(trace.at(flight.send), flight.sentAt);
              expectSame((flight.loss?.endsAt ?? flight.arrivesAt) > at, true);
            }
            for (const { arrivesAt } of waiting) expectSame(arrivesAt <= at, true);
          }
        },
      ),
      trials(protocol, 30, 4),
    );
  });

  it('is at the end of a run that still grows what it is when looked back at', async () => {
    await fc.assert(
      fc.property(scenarios, fc.integer({ min: 1, max: 200 }), (scenario, work) => {
        const young = advance(begin(scenario, protocol), scenario.duration, work);
        if (young.reached < 0 || young.status !== 'running') return;
        checked.add('growing runs');
        const seen = worldAt(young, young.reached);
        const later = advance(young, scenario.duration, work);
        expect(textOf(seen)).toBe(textOf(worldAt(later, young.reached)));
      }),
      trials(protocol, 20, 4),
    );
  });

  it('shows where each message under way will end, and there it ends', async () => {
    const calm = scenarioArbitrary(protocol, { duration: 600_000, faults: 0, requests: 2 });
    await fc.assert(
      fc.property(calm, fc.double({ min: 0, max: 1, noNaN: true }), (scenario, part) => {
        const simulation = whole(scenario, protocol);
        const { trace } = simulation;
        const ends = new Map<string, string>();
        for (let id = 0; id < trace.length; id += 1) {
          const kind = trace.kind(id);
          if (kind === 'receive' || kind === 'lost')
            ends.set(`${trace.address(id)}#${trace.copy(id)}`, `${kind} ${trace.at(id)}`);
        }
        for (const { message, copy, loss, arrivesAt } of worldAt(simulation, Math.floor(part * scenario.duration))
          .flights) {
          const promised = loss === undefined ? `receive ${arrivesAt}` : `lost ${loss.endsAt}`;
          checked.add('flights');
          const end = ends.get(`${message}#${copy}`);
          expectSame(end, (loss?.endsAt ?? arrivesAt) <= scenario.duration ? promised : undefined);
        }
      }),
      trials(protocol, 20, 4),
    );
  });
});

checked.atLeast({ 'growing runs': 10, flights: 100 });
