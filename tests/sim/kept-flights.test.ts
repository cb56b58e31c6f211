import { describe, expect, it } from 'vitest';
import { FEWEST, keepFlights } from '../../src/sim/kept-flights.ts';
import type { MessageInFlight } from '../../src/sim/message.ts';
import { advance, amend, begin, runToEnd, worldAt } from '../../src/sim/simulation.ts';
import { traceHash } from '../../src/sim/trace-json.ts';
import { scenarioOf } from '../laws/run.ts';

/** No two fields alike. */
const flight = (sequence: number): MessageInFlight => ({
  ...{ at: 2 ** 40 + sequence, sequence, from: 1, to: 2, number: 3, copy: 4, type: 'Ping', payload: { sequence } },
  ...{ send: 5, sentAt: 6, arrivesAt: 7, dropReason: 'loss', claims: 8, shelf: undefined, row: 0 },
  segment: { kind: 'data', epoch: 9, seq: 10, ack: 11, firstSentAt: 12, tag: '' },
});
const flights = (first: number, length: number) => Array.from({ length }, (_, index) => flight(first + index));
const plain = (all: readonly MessageInFlight[]) => all.map(({ shelf, row, ...rest }) => rest);

describe('the messages that a keyframe keeps', () => {
  it.each([0, 10, 1000])('come back as they were, %i of them', (count) => {
    const kept = keepFlights(flights(0, count));
    expect(kept.length).toBe(count);
    expect(plain(kept.all())).toEqual(plain(flights(0, count)));
  });

  it('come back where they are more than 16 bits can count', () => {
    const one = flight(0);
    const kept = keepFlights(Array.from({ length: 70_000 }, (_, sequence) => ({ ...one, sequence })));
    expect(kept.all().at(-1)?.sequence).toBe(69_999);
  });

  it('are not kept as objects where they are many, and written once for all keyframes', () => {
    const old = flights(0, 1000);
    const [first] = keepFlights(old).all();
    expect(first).not.toBe(old[0]);
    const next = [...flights(1000, 300), ...old.slice(500).reverse()];
    const kept = keepFlights(next).all();
    expect(plain(kept)).toEqual(plain(next));
    expect(kept.at(-1)?.shelf).toBe(first?.shelf);
    expect(kept[0]?.shelf).not.toBe(first?.shelf);
  });
});

describe.each(['datagram', 'reliable'])('a run with a crowd in flight, as %s', (transport) => {
  const text = `raft processes=9 seed=2 duration=8s
network delay=1ms..5s loss=5% duplicate=5% transport=${transport}
@2s..4s pause S2
@5s..5.5s partition S1,S2,S3/S4,S5,S6,S7,S8,S9`;
  const { scenario, protocol } = scenarioOf(text);

  it('is replayed from its keyframes as it went', () => {
    const whole = runToEnd(scenario, protocol);
    for (const at of [7_500_000, 5_200_000, 4_000_000]) {
      const { flights: live } = worldAt(advance(begin(scenario, protocol), at), at);
      expect(live.length).toBeGreaterThan(1.2 * FEWEST);
      expect(worldAt(whole, at).flights).toEqual(live);
    }
  });

  it('goes on from them after an edit as from its start', () => {
    const edited = scenarioOf(`${text}\n@6s crash S5`).scenario;
    const amended = advance(amend(runToEnd(scenario, protocol), edited), edited.duration);
    expect(traceHash(amended.trace)).toBe(traceHash(runToEnd(edited, protocol).trace));
  });
});
