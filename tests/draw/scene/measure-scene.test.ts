import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { advance, begin, furthestOf, rewind } from '../../../src/core/sim/engine/simulation.ts';
import { createSession } from '../../../src/store/session/session.ts';
import { measureScene } from '../../../src/tell/still-scene.ts';
import { scenarioOf } from '../../laws/run.ts';
import { runText } from '../../support/gallery-run.ts';

const TEXT = 'raft duration=2s\n@500ms C1 write x=1\n@1s crash S1';

it('gives the same room however much of the run was computed', () => {
  const { scenario, protocol } = scenarioOf(TEXT);
  const partly = advance(begin(scenario, protocol), 700_000);
  expect(atOnce(measureScene(partly))).toEqual(atOnce(measureScene(runText(TEXT))));
});

it('leaves the session nothing to compute', () => {
  const { scenario, protocol } = scenarioOf(TEXT);
  const session = createSession(scenario, protocol);
  const { simulation } = session.getState();
  atOnce(measureScene(simulation));
  const whole = furthestOf(simulation);
  session.compute(Infinity, 0);
  expect(whole.status).toBe('finished');
  expect(session.getState().simulation).toBe(whole);
});

it('does not hand its run to an edit', () => {
  const run = runText(TEXT);
  for (const scenario of [
    { ...run.scenario, faults: [] },
    { ...run.scenario, title: 'Another title' },
  ])
    expect(furthestOf(rewind(run, scenario)[0]).scenario).toBe(scenario);
});
