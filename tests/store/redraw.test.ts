import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { parseText } from '../../src/core/scenario/text.ts';
import { advance, amend, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { strokesOf } from '../../src/core/sim/trace/strokes.ts';
import { traceHash } from '../../src/core/sim/trace/trace-json.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { redraw } from '../../src/store/redraw.ts';
import { events } from '../support/run-queries.ts';

const parse = (text: string) => parseText(text.replaceAll('; ', '\n'), catalog);
function runOf(text: string) {
  const { value } = parse(text);
  return runToEnd(value, catalog(value.protocol));
}
function redrawn(run, change) {
  const { value, error } = normalEdit(run.scenario, redraw(run, change), run.protocol);
  expect(error).toBeUndefined();
  return advance(amend(run, value), value.duration);
}
const spot = (process: string, ms: number) => ({ process, at: ms * 1000 });
const textOf = ({ from, to }) => `${from.process}@${from.at}${to ? `>${to.process}@${to.at}` : ''}`;

/** Every local event and every delivered message, read from the trace alone. */
function diagram(run): string[] {
  return [
    ...events(run, 'step').flatMap((from) => (from.detail.of === 'local' ? [textOf({ from })] : [])),
    ...events(run, 'receive').map((to) => textOf({ from: run.trace.event(to.cause), to })),
  ].sort();
}

const QUIET = 'duration=1s; set chatter=false';
const SENDS = [100, 200, 300].map((ms) => `@${ms}ms trigger S1 timer=toS2`).join('; ');

const anyStroke = fc
  .tuple(fc.nat(2), fc.nat(2), fc.integer({ min: 1, max: 499 }), fc.integer({ min: 1, max: 499 }))
  .map(([from, to, at, delay]) => ({
    from: spot(`S${from + 1}`, at),
    to: from === to ? undefined : spot(`S${to + 1}`, at + delay),
  }));
const anyEdits = fc.array(fc.tuple(fc.constantFrom('add', 'move', 'delete'), fc.nat(), anyStroke), { minLength: 4 });

describe('drawing on a sheet', () => {
  it.each([
    `lamport ${QUIET}; network delay=200ms`,
    `vector ${QUIET}; network delay=10..200ms; ${SENDS}; @200ms delay S1-S2.2 by=300ms`,
    'vector duration=1s; set pace=20..60ms; network delay=10..90ms loss=20% duplicate=20%; @500ms drop S1-S2.4',
  ])('changes only what is drawn, moved or deleted in: %s', (text) => {
    const first = runOf(text);
    const property = fc.property(anyEdits, (edits) => {
      let run = first;
      const expected = diagram(run);
      for (const [kind, pick, next] of edits) {
        const strokes = strokesOf(run);
        const old = kind === 'add' ? undefined : strokes[pick % strokes.length];
        const stroke = kind === 'delete' ? undefined : next;
        if (old) expect(expected.splice(expected.indexOf(textOf(old)), 1)).toEqual([textOf(old)]);
        if (stroke) expected.push(textOf(stroke));
        run = redrawn(run, { erased: old ? [old.fault] : [], stroke });
        expect(diagram(run)).toEqual(expected.sort());
      }
      expect(traceHash(run.trace)).toBe(traceHash(runToEnd({ ...run.scenario }, run.protocol).trace));
    });
    fc.assert(property, { seed: 1, numRuns: 25 });
  });

  it('keeps a drop on its message, and deletes it with the message', () => {
    const run = runOf(`lamport ${QUIET}; network delay=50ms; ${SENDS}; @200ms drop S1-S2.2`);
    const drawn = redrawn(run, { erased: [], stroke: { from: spot('S1', 50), to: spot('S2', 700) } });
    expect(drawn.scenario.faults.slice(3)).toMatchObject([{ message: 'S1-S2.3' }, { timer: 'toS2:650ms' }]);
    expect(redrawn(run, { erased: [1] }).scenario.faults).toMatchObject([{ at: 100_000 }, { at: 300_000 }]);
  });

  it('fixes the delay on a reliable link too', () => {
    const run = runOf(`lamport ${QUIET}; network delay=50ms transport=reliable; @100ms trigger S1 timer=toS2:5ms`);
    expect(diagram(run)).toEqual(['S1@100000>S2@105000']);
  });

  it('refuses a delay that is not a time, or that the timing model excludes', () => {
    const withDelay = (delay: string) =>
      parse(`lamport; network delay=50ms; model timing=synchronous; @1s trigger S1 timer=toS2:${delay}`);
    expect(withDelay('50ms').ok).toBe(true);
    expect(withDelay('51ms').error[0].message).toContain("longer than the network's 50 ms");
    for (const delay of ['-1ms', 'soon', '61min']) expect(withDelay(delay).error[0].message).toContain('toS2:250ms');
  });
});
