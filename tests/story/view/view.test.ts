import { describe, expect, it } from 'vitest';
import { timeScale, xOf } from '../../../src/draw/timeline/scale.ts';
import { changeFault } from '../../../src/store/edits.ts';
import { createSession } from '../../../src/store/session.ts';
import { GAP, placeOf } from '../../../src/story/view/spacing.ts';
import { endOfNewFault, showing, spacingIn } from '../../../src/story/view/view.ts';
import { draggedFault } from '../../../src/views/timeline/fault-track/fault-moves.ts';
import { scenarioOf } from '../../laws/run.ts';

function opened(text) {
  const { scenario, protocol } = scenarioOf(text);
  const session = createSession(scenario, protocol, () => 0);
  session.open(scenario, protocol);
  session.compute(Infinity, Infinity);
  const momentsInView = () => {
    const state = session.getState();
    const spacing = spacingIn(state);
    return (placeOf(spacing, state.window.to) - placeOf(spacing, state.window.from)) / GAP;
  };
  return { session, momentsInView };
}

const TALK = 'lamport seed=4 duration=10s\nnetwork delay=20..80ms';

describe('the view of a run', () => {
  it('is in true time where durations are the subject, and in a what-if', () => {
    expect(spacingIn(opened('raft duration=1s').session.getState())).toBeUndefined();
    const { session } = opened(TALK);
    expect(spacingIn(session.getState())).toBeDefined();
    session.fork();
    expect(spacingIn(session.getState())).toBeUndefined();
  });

  it('holds as many moments as have room, wherever the playhead goes', () => {
    const { session, momentsInView } = opened(TALK);
    session.setRoom(12);
    expect(momentsInView()).toBeCloseTo(12);
    session.seek(7_000_000);
    expect(momentsInView()).toBeCloseTo(12);
    expect(session.getState().window.from).toBeLessThan(7_000_000);
    expect(session.getState().window.to).toBeGreaterThan(7_000_000);
  });

  it('stays as the user chose it when the room changes', () => {
    const { session } = opened(TALK);
    session.setWindow({ from: 0, to: 5_000_000 });
    session.setRoom(9);
    expect(session.getState().window).toEqual({ from: 0, to: 5_000_000 });
  });

  it('keeps both ends of a clip under the pointer while its drag recomputes the run', () => {
    const { session } = opened(`${TALK}\n@300ms..600ms crash S2`);
    const scaleNow = () => timeScale(session.getState().window, 1200, false, spacingIn(session.getState()));
    const [original] = session.getState().simulation.scenario.faults;
    const [from, to] = [xOf(scaleNow(), original.at), xOf(scaleNow(), original.until)];
    for (const by of [40, 170, 333, -60]) {
      const next = draggedFault({ part: 'body', original, from, to, by, fine: false }, scaleNow(), 10_000_000);
      session.edit(changeFault(0, next), 'move', false);
      const [{ at, until }] = session.getState().simulation.scenario.faults;
      expect(Math.abs(xOf(scaleNow(), at) - from - by)).toBeLessThan(8);
      expect(Math.abs(xOf(scaleNow(), until) - to - by)).toBeLessThan(8);
    }
  });

  it('gives a new fault half a second, or a quarter of a narrower view, and shows it', () => {
    const { session } = opened('raft duration=4s');
    session.setWindow({ from: 0, to: 3_000_000 });
    expect(endOfNewFault(session.getState(), 1_000_000)).toBe(1_500_000);
    session.setWindow({ from: 0, to: 200_000 });
    expect(endOfNewFault(session.getState(), 190_000)).toBe(240_000);
    expect(showing(session.getState(), { from: 190_000, to: 240_000 })).toEqual({ from: 140_000, to: 340_000 });
  });
});
