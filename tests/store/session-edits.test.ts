/** The entry point of the session: an edit comes out as the text will say it, or is refused with a sentence. */
import { describe, expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { addFault, type Edit, setTitle } from '../../src/store/edits.ts';
import { createSession } from '../../src/store/session/session.ts';
import { setDuration, setNetwork } from '../../src/store/setting-edits.ts';
import { scenarioOf } from '../laws/run.ts';

function edited(...edits: readonly Edit[]) {
  const { scenario, protocol } = scenarioOf('raft duration=1s\n@100ms..200ms pause S5');
  const session = createSession(scenario, protocol);
  for (const edit of edits) session.edit(edit, 'edit');
  const { simulation, notice } = session.getState();
  const text = printText(simulation.scenario, protocol);
  expect(parseText(text, catalog)).toEqual({ ok: true, value: simulation.scenario });
  return { text, notice: notice?.text };
}

describe('an edit', () => {
  it.each<[string, Edit, string]>([
    ['a fault', addFault({ kind: 'crash', process: 'S1', at: 400_000 }), 'edit. Run recomputed from 0.400 s'],
    ['a rule never used', (old) => ({ ...old, flaws: ['forget-vote'] }), 'edit. Run recomputed from 0.000 s'],
    ['a title', setTitle('New'), 'edit'],
  ])('of %s says from when the run is computed again, however far that has come', (_, edit, sentence) => {
    const { scenario, protocol } = scenarioOf('raft duration=5s');
    let ms = 0;
    const session = createSession(scenario, protocol, () => ms++);
    session.compute(scenario.duration, Number.POSITIVE_INFINITY);
    session.edit(edit, 'edit');
    expect(session.getState().notice?.text).toBe(sentence);
  });

  it.each<[string, Edit, string]>([
    ['drift in whole ppm', addFault({ kind: 'drift', process: 'S1', ppm: 12.5, at: 1 }), 'drift S1 ppm=13'],
    ['skew in whole µs', addFault({ kind: 'skew', process: 'S1', by: 100_000.4, at: 1 }), 'skew S1 by=100ms'],
    [
      'a dragged fault in whole µs',
      addFault({ kind: 'pause', process: 'S1', at: 3_333.3, until: 7_000.7 }),
      '@3.333ms..7.001ms',
    ],
    ['the duration in whole µs', setDuration(1_500_000.2), 'duration=1.5s'],
    ['loss in millionths', setNetwork({ loss: 0.1 + 0.2 }), 'loss=30%'],
    ['a long title by whole characters', setTitle('😀'.repeat(201)), `title "${'😀'.repeat(200)}"`],
    ['half a character as one that cannot be shown', setTitle('a\ud83d'), 'title "a\ufffd"'],
  ])('keeps %s', (_, edit, said) => {
    expect(edited(edit).text).toContain(said);
  });

  it('takes a title of 199 letters and an emoji whole', () => {
    const title = `${'x'.repeat(199)}😀`;
    expect(edited(setTitle(title)).text).toContain(`title "${title}"`);
  });

  it.each<[Edit, string]>([
    [setDuration(600_000_001), 'edit: 600.000001 s is out of bounds: 1 µs to 600 s'],
    [(old) => ({ ...old, processes: ['S1', 'S2', 'S3'] }), 'edit: "S5" is no process of this run (S1…S3)'],
    [addFault({ kind: 'skew', process: 'S1', by: Number.NaN, at: 1 }), 'edit: NaN is not a number'],
    [
      addFault({ kind: 'corrupt', process: 'S1', behaviour: 'toString', at: 1 }),
      'edit: "toString" is no behaviour of raft',
    ],
    [
      (scenario) => ({
        ...scenario,
        model: { ...scenario.model, timing: 'synchronous' },
        faults: [{ kind: 'isolate', process: 'S1', at: 1 }],
      }),
      'In a synchronous system, no fault may keep a message from arriving within 10 ms.',
    ],
  ])('that no text can say is refused and changes nothing: %#', (edit, sentence) => {
    const { text, notice } = edited(edit);
    expect(notice).toBe(sentence);
    expect(text).toBe(edited().text);
  });
});
