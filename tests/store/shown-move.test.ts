import { expect, it } from 'vitest';
import { addFault } from '../../src/store/edits.ts';
import { createSession } from '../../src/store/session/session.ts';
import { shownMoveOf } from '../../src/store/shown-move.ts';
import { dragHorizon } from '../../src/story/view/view.ts';
import { scenarioOf } from '../laws/run.ts';

it('shows a slow move at its start, now and then, and at its end', () => {
  const { scenario, protocol } = scenarioOf('raft duration=4s');
  let [work, now] = [0, 0];
  const session = createSession(scenario, protocol, () => (work += 100));
  const shown = shownMoveOf(session, () => now);
  const isCurrent = () => shown.getState() === session.getState().draft;
  const move = (at, settled) => session.edit(addFault({ kind: 'crash', process: 'S1', at }), 'drag', { settled });
  session.setWindow({ from: 0, to: 2_000_000 });
  for (const at of [1000, 2000]) {
    move(at, false);
    expect(isCurrent()).toBe(true);
    session.compute(500_000, Infinity);
    expect(isCurrent()).toBe(false);
  }
  now += 500;
  session.compute(600_000, Infinity);
  expect(isCurrent()).toBe(true);
  session.compute(dragHorizon({ ...session.getState(), simulation: session.getState().draft }), Infinity);
  expect(isCurrent()).toBe(true);
  move(2000, true);
  expect(shown.getState()).toBeUndefined();
});
