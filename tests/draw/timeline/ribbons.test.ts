import { describe, expect, it } from 'vitest';
import { initialOccupied } from '../../../src/draw/scene/elements/labels.ts';
import { layoutRows } from '../../../src/draw/timeline/axes/rows.ts';
import { timeScale } from '../../../src/draw/timeline/axes/scale.ts';
import { laneSpansOf } from '../../../src/draw/timeline/lanes/lane-spans.ts';
import { drawRibbonWords } from '../../../src/draw/timeline/lanes/ribbons.ts';
import { tonesOf } from '../../../src/draw/timeline/tones.ts';
import { namedRun } from '../../../src/story/names.ts';
import { HandTrace } from '../../support/hand-trace.ts';

function wordsOf(trace, rows, scale, tones, reached) {
  const input = { trace, spans: laneSpansOf(trace), rows, scale, tones, reached, named: namedRun({}, trace.lanes) };
  return drawRibbonWords(input, initialOccupied({ x: 0, y: 0, width: scale.width, height: rows.height }, [])).flatMap(
    ({ text, box }) => (text ? [{ text, ...box }] : []),
  );
}

describe('the words on a ribbon', () => {
  it('never touch each other, however often the role changes', () => {
    const run = new HandTrace(['S1']);
    for (let term = 1; term < 38; term += 1) run.step(term * term, 'S1', 'role', { role: 'leader', term });
    const trace = run.done();
    const rows = layoutRows(1, 1, 60);
    const tones = tonesOf({ roles: [{ id: 'leader', title: 'leader', tone: 'leading' }], messages: [] });
    const labels = wordsOf(trace, rows, timeScale({ from: 0, to: 1_400_000 }, 1200), tones, 1_400_000);
    const sorted = [...labels].sort((a, b) => a.x - b.x);
    expect(sorted.length).toBeGreaterThan(3);
    sorted.slice(1).forEach((label, before) => {
      const last = sorted[before];
      if (last !== undefined) expect(label.x).toBeGreaterThanOrEqual(last.x + last.width);
    });
  });
  it('stay in view as long as their span does', () => {
    const run = new HandTrace(['S1']);
    run.step(0, 'S1', 'role', { role: 'leader', term: 2 });
    const trace = run.done();
    const tones = tonesOf({ roles: [{ id: 'leader', title: 'leader', tone: 'leading' }], messages: [] });
    const [label] = wordsOf(
      trace,
      layoutRows(1, 1, 60),
      timeScale({ from: 500_000, to: 900_000 }, 600),
      tones,
      1_000_000,
    );
    expect(label).toMatchObject({ text: 'leader, term 2', x: 5 });
  });
});
