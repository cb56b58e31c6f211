import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import type { Trace } from '../../../src/core/model/trace/trace.ts';
import type { ProtocolDefinition } from '../../../src/core/sim/protocol.ts';
import { layoutRows } from '../../../src/draw/timeline/axes/rows.ts';
import { laneSpansOf } from '../../../src/draw/timeline/lanes/lane-spans.ts';
import { eachFlight, isDense } from '../../../src/draw/timeline/messages/flights.ts';
import { drawPicture } from '../../../src/draw/timeline/picture.ts';
import { tonesOf } from '../../../src/draw/timeline/tones.ts';
import { HandTrace } from '../../support/hand-trace.ts';

const protocol = {
  roles: [
    { id: 'leader', title: 'leader', tone: 'leading' },
    { id: 'follower', title: 'follower', tone: 'following' },
  ],
  messages: [{ type: 'Append', title: 'Append', direction: 'request', tone: 'leading' }],
} satisfies Pick<ProtocolDefinition, 'roles' | 'messages'>;

function draw(trace: Trace, from: number, to: number, dense: boolean, reached = 10_000_000) {
  const rows = layoutRows(trace.lanes.length, trace.serverCount, 300);
  const rate = 1000 / ((to - from) * 1000);
  const window = { from: from * 1000, to: to * 1000 };
  return {
    rows,
    picture: atOnce(
      drawPicture({
        trace,
        spans: laneSpansOf(trace),
        rows,
        tones: tonesOf(protocol),
        window,
        rate,
        reached,
        dense,
      }),
    ),
  };
}

function heartbeats(count: number): HandTrace {
  const run = new HandTrace(['S1', 'S2', 'S3', 'S4', 'S5']);
  run.step(0, 'S1', 'role', { role: 'leader', term: 1 });
  for (let beat = 0; beat < count; beat += 1) run.receive(beat + 0.5, run.send(beat, 'S1', 'S5', 'Append'));
  return run;
}

describe('the picture of a run', () => {
  it('holds an arrow that starts before the window and ends after it', () => {
    const run = new HandTrace(['S1', 'S2']);
    run.receive(900, run.send(100, 'S1', 'S2', 'Append'));
    const { picture } = draw(run.done(), 400, 500, false);
    expect(picture.arrows).toBe(1);
    expect(picture.batches[0]?.lines[0]).toBeLessThan(0);
    expect(picture.batches[0]?.lines[2]).toBeGreaterThan(picture.width);
  });
  it('draws no more of a long line than it shows, on its way', () => {
    const run = new HandTrace(['S1', 'S2']);
    run.receive(100_000, run.send(0, 'S1', 'S2', 'Append'));
    const { picture, rows } = draw(run.done(), 50_000, 50_100, true, 1e9);
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = picture.batches[0]?.lines ?? [];
    expect([x1 > -40 && x1 < 0, x2 > picture.width && x2 < picture.width + 40]).toEqual([true, true]);
    const middle = ((rows.rows[0]?.y ?? 0) + (rows.rows[1]?.y ?? 0)) / 2;
    expect([y1, y2].every((y) => Math.abs(y - middle) < 1)).toBe(true);
  });
  it('draws some lines for all where they would cover it many times over', () => {
    const run = new HandTrace(['S1', 'S2', 'S3']);
    const sent = Array.from({ length: 4_000 }, (_, at) =>
      run.send(at / 10, 'S1', at % 2 === 0 ? 'S2' : 'S3', 'Append'),
    );
    for (const [at, send] of sent.entries()) run.receive(10_000 + at / 10, send);
    const trace = run.done();
    const { picture } = draw(trace, 5_000, 5_100, true, 1e9);
    // Nothing happens in this window, so the page takes it for one that SVG draws well.
    expect(draw(trace, 5_000, 5_100, false, 1e9).picture.arrows).toBeLessThan(1_000);
    const lines = picture.batches.flatMap(({ lines }) => lines).length / 4;
    expect(lines).toBeGreaterThan(50);
    expect(lines).toBeLessThan(picture.height + 1);
  });
  it('ends a lost message between two lanes, never on one', () => {
    const run = new HandTrace(['S1', 'S2', 'S3', 'S4', 'S5', 'S6']);
    const all = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6'];
    for (const from of all)
      for (const to of all) if (from !== to) run.lost(20, run.send(10, from, to, 'Append'), 'loss');
    const { picture, rows } = draw(run.done(), 0, 100, false);
    expect(picture.losses.length).toBe(60);
    for (let at = 1; at < picture.losses.length; at += 2) {
      const nearest = Math.min(...rows.rows.map((row) => Math.abs(row.y - (picture.losses[at] ?? 0))));
      expect(nearest).toBeGreaterThan(rows.rows[0].edge + 4);
    }
  });
  it('draws what is in flight when the known run ends', () => {
    const run = new HandTrace(['S1', 'S2']);
    run.receive(20, run.send(10, 'S1', 'S2', 'Append'));
    run.send(95, 'S1', 'S2', 'Append');
    const { picture } = draw(run.done(), 0, 200, false, 100_000);
    expect(picture.batches.map((batch) => batch.variant).sort()).toEqual(['flying', 'plain']);
  });
  it('sums up messages by columns where they are many, and leaves out no loss, crash or change of role', () => {
    const run = heartbeats(5_000);
    run.lost(2_500.2, run.send(2_500, 'S1', 'S5', 'Append'), 'loss');
    run.mark(3_000, 'S2', 'crash');
    run.mark(3_000.4, 'S2', 'restart');
    run.step(4_000, 'S3', 'role', { role: 'leader', term: 2 });
    run.step(4_000.1, 'S3', 'role', { role: 'follower', term: 2 });
    const trace = run.done();
    expect(isDense(trace, { from: 0, to: 5_000_000 })).toBe(true);
    const { picture } = draw(trace, 0, 5_000, true);
    expect(picture.batches).toEqual([]);
    expect(picture.columns.length).toBeLessThan(4 * 501);
    expect(picture.losses.length).toBe(2);
    expect(picture.outages).toHaveLength(1);
    expect(picture.bands.filter((band) => band.tone === 'leading')).toHaveLength(2);
    expect(
      Math.min(...picture.bands.filter((band) => band.tone === 'leading').map((band) => band.width)),
    ).toBeGreaterThanOrEqual(2);
  });
  it('visits only the flights of the window', () => {
    const trace = heartbeats(5_000).done();
    let visited = 0;
    eachFlight(trace, { from: 100_000, to: 110_000 }, 5_000_000, () => {
      visited += 1;
    });
    expect(visited).toBe(11);
  });
});
