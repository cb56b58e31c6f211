import { describe, expect, it } from 'vitest';
import { advance, begin, rewind, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { changeView, GAP, placeOf, spacingOf, timeOf } from '../../../src/story/view/spacing.ts';
import { pan, zoom } from '../../../src/story/view/time-span.ts';
import { scenarioOf } from '../../laws/run.ts';
import { galleryRun, runText, textOf } from '../../support/gallery-run.ts';

const momentsOf = (run) => {
  const { moments, count } = spacingOf(run);
  return moments.slice(0, count);
};

describe('even spacing', () => {
  it('gives each event the same room, however long the wait before it', () => {
    const run = runText(
      'lamport duration=10s\nnetwork delay=1ms\nset chatter=false\n@100ms trigger S1 timer=toS2\n@9s trigger S3 timer=local',
    );
    const spacing = spacingOf(run);
    expect([0, 100, 101, 9000, 10_000].map((ms) => placeOf(spacing, ms * 1000) / GAP)).toEqual([0, 1, 2, 3, 4]);
  });

  it('gives heartbeats none', () => {
    const calm = (duration) => spacingOf(runText(`raft processes=3 clients=0 seed=1 duration=${duration}`)).count;
    expect(calm('6s')).toBe(calm('2s'));
  });

  it('increases strictly and can be inverted, also beyond the run', () => {
    const spacing = spacingOf(galleryRun('consensus/two-proposers'));
    let before = -Infinity;
    for (let at = -20_000; at < spacing.duration + 20_000; at += 997) {
      const place = placeOf(spacing, at);
      expect(place).toBeGreaterThan(before);
      expect(timeOf(spacing, place)).toBeCloseTo(at, 4);
      before = place;
    }
  });

  it('maps a run in which nothing happens', () => {
    const spacing = spacingOf(runText('lamport duration=1s\nset chatter=false'));
    expect(timeOf(spacing, GAP / 2)).toBe(500_000);
  });

  it('keeps the width of a view that is panned, and the place under a zoom', () => {
    const spacing = spacingOf(galleryRun('two-phase-commit/all-vote-yes'));
    const view = { from: timeOf(spacing, 2 * GAP), to: timeOf(spacing, 12 * GAP) };
    const changed = (change) => {
      const { from, to } = changeView(spacing, view, spacing.duration, change);
      return [from, to].map((at) => Math.round(placeOf(spacing, at)) / GAP);
    };
    expect(changed((span, length) => pan(span, 0.5, length))).toEqual([7, 17]);
    expect(changed((span, length) => zoom(span, 0.5, 4 * GAP, length))).toEqual([3, 8]);
  });

  it('is the same whether a run is read at once, as it grows, or after an edit', () => {
    const text = 'lamport seed=4 duration=60s\nnetwork delay=20..80ms';
    const { scenario, protocol } = scenarioOf(text);
    let run = begin(scenario, protocol);
    const parts = [];
    while (run.status === 'running') {
      run = advance(run, scenario.duration, 333);
      parts.push([run, momentsOf(run)]);
    }
    const whole = momentsOf(runToEnd(scenario, protocol));
    expect(momentsOf(run)).toEqual(whole);
    for (const [part, moments] of parts) expect(momentsOf(part)).toEqual(moments);

    const edit = scenarioOf(`${text}\n@55s crash S2`).scenario;
    const edited = advance(rewind(run, edit)[0], edit.duration, Infinity);
    expect(edited.trace.sharedWith(run.trace)).toBeGreaterThan(0);
    expect(momentsOf(edited)).toEqual(momentsOf(runToEnd(edit, protocol)));
    expect(momentsOf(run)).toEqual(whole);
  });

  it('reads no event twice while a run grows', () => {
    const { scenario, protocol } = scenarioOf(textOf('two-phase-commit/all-vote-yes'));
    let asked = 0;
    const counting = { ...protocol, isRoutine: () => ++asked < 0 };
    let run = begin(scenario, protocol);
    while (run.status === 'running') {
      run = advance(run, scenario.duration, 5);
      spacingOf({ ...run, protocol: counting });
    }
    expect(asked).toBeLessThan(run.trace.length);
  });
});
