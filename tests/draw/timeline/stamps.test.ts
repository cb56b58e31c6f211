import { describe, expect, it } from 'vitest';
import { clockText, readClock } from '../../../src/core/model/trace/logical-clock.ts';
import type { ProtocolDefinition } from '../../../src/core/sim/protocol.ts';
import { layoutRows } from '../../../src/draw/timeline/axes/rows.ts';
import { timeScale } from '../../../src/draw/timeline/axes/scale.ts';
import { jumpText, placeStamps } from '../../../src/draw/timeline/causality/stamps.ts';
import { lamport } from '../../../src/protocols/lamport/index.ts';
import { raft } from '../../../src/protocols/raft/index.ts';
import { vector } from '../../../src/protocols/vector/index.ts';
import { galleryOf } from '../../support/gallery-run.ts';

function marksOf(protocol: ProtocolDefinition, path: string, kind: 'lamport' | 'vector', from = 0, to = 1_100_000) {
  const { trace } = galleryOf(protocol.id).run(path);
  const own = protocol.logicalClock !== undefined;
  const rows = layoutRows(trace.lanes.length, trace.serverCount, 260);
  const input = { trace, rows, scale: timeScale({ from, to }, 1280), reached: Number.POSITIVE_INFINITY, kind, own };
  return { trace, own, ...placeStamps(input) };
}

describe('logical clocks at the events', () => {
  it('are the numbers that the processes counted, with the jump at the message', () => {
    const { trace, stamps, flights } = marksOf(lamport, 'count-forward', 'lamport');
    const on = (lane: number) => stamps.filter(({ event }) => trace.lane(event) === lane).map(({ text }) => text);
    expect([on(0), on(1), on(2)]).toEqual([
      ['1', '2', '3', '4', '5'],
      ['1', '2', '6', '7'],
      ['1', '2', '8'],
    ]);
    expect(flights.map(({ event }) => readClock(trace, event, 'lamport', true).received)).toEqual([5, 7]);
    const six = stamps.find(({ text }) => text === '6')?.event ?? -1;
    expect(jumpText(readClock(trace, six, 'lamport', true) ?? { value: 0 })).toBe('max(2, 5) + 1');
  });

  it('are one for all that a process did at once: its prompt, its stamp and its message say the same vector', () => {
    const { trace, stamps } = marksOf(vector, 'by-hand', 'vector');
    expect(stamps.map(({ text }) => text)).toContain('[2 2 2]');
    for (let event = 0; event < trace.length; event += 1) {
      const reading = readClock(trace, event, 'vector', true);
      if (reading === undefined) continue;
      const stamp = stamps.find(
        (one) => trace.lane(one.event) === trace.lane(event) && trace.at(one.event) === trace.at(event),
      );
      expect(clockText(reading.value)).toBe(stamp?.text);
    }
  });

  it('can be switched on for any protocol, and never cover each other', () => {
    const { trace, stamps, height } = marksOf(raft, 'start-up', 'lamport', 0, 400_000);
    expect(stamps.length).toBeGreaterThan(10);
    for (const [index, stamp] of stamps.entries()) {
      const next = stamps.slice(index + 1).find(({ event }) => trace.lane(event) === trace.lane(stamp.event));
      if (next !== undefined) expect(next.x - stamp.x).toBeGreaterThanOrEqual((next.width + stamp.width) / 2);
    }
    expect(height).toBeGreaterThan(0);
  });
});
