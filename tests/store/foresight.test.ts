import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { startingAt } from '../../src/core/sim/staging/lines.ts';
import { changeFault } from '../../src/store/edits.ts';
import { outcomeAfter, tryMoves, trySettings } from '../../src/store/foresight.ts';
import { extendRunAfterEdit } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session/session.ts';
import { effectOfFaults } from '../../src/story/answer/effect.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { runText } from '../support/gallery-run.ts';

it('foresees the effect and the outcome that a dropped fault then has, also where the run gets longer', () => {
  const run = runText('two-phase-commit duration=1s\n@50ms..700ms every=300ms C1 write x\n@100ms..150ms crash S1');
  const places = [30, 200, 340, 500, 930].map((ms) => ({
    from: ms,
    to: ms + 1,
    fault: startingAt(run.scenario.faults[0], ms * 1000),
  }));
  const samples = atOnce(tryMoves(run, { index: 0, places }));
  expect(new Set(samples.map(({ difference }) => difference)).size).toBeGreaterThan(1);
  for (const { fault, difference } of samples) {
    const session = createSession(run.scenario, run.protocol);
    session.edit(changeFault(0, fault), 'move');
    const foreseen = atOnce(outcomeAfter(run, session.getState().simulation.scenario));
    session.compute(Infinity, Infinity);
    atOnce(extendRunAfterEdit(session));
    expect(atOnce(effectOfFaults(session.getState().simulation, [0])).difference).toBe(difference);
    const { brief, result } = outcomeOf(session.getState().simulation);
    expect(structuredClone(foreseen), 'as a worker sends it').toEqual({ brief: String(brief), result });
  }
});

it('shows at which timeout a run goes wrong', () => {
  const run = runText('two-phase-commit duration=1s\nnetwork delay=20ms\n@50ms C1 write x');
  const { id, fallback } = run.protocol.options.find((option) => /vote.?timeout/i.test(option.id));
  const places = [10, 30, 50, 70].map((ms) => ({ from: ms * 1000, to: (ms + 20) * 1000 }));
  const severities = atOnce(trySettings(run, { id, fallback, places })).map(({ severity }) => severity);
  expect(severities).toEqual(['refused', 'refused', 'fine', 'fine']);
});
