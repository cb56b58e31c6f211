import { describe, expect, it } from 'vitest';
import { timeScale, xOf } from '../../../src/draw/timeline/axes/scale.ts';
import { changeFault } from '../../../src/store/edits.ts';
import { createSession } from '../../../src/store/session/session.ts';
import { endOfNewFault, showing, shownWindow } from '../../../src/story/view/view.ts';
import { draggedLine } from '../../../src/views/timeline/fault-track/fault-moves.ts';
import { scenarioOf } from '../../laws/run.ts';
import { timelineOf } from '../../support/timeline.ts';

function opened(text) {
  const { scenario, protocol } = scenarioOf(text);
  const session = createSession(scenario, protocol, () => 0);
  session.open(scenario, protocol);
  session.compute(Infinity, Infinity);
  return { session };
}

/** `window` defaults to the one that follows the playhead. */
function folded(text, window) {
  const { session } = opened(text);
  const { excerpt: axis } = timelineOf(session.getState().simulation, { at: 0, window }).laneArea;
  session.setAxis(axis);
  return { session, axis };
}

const TALK = 'lamport seed=4 duration=10s\nnetwork delay=20..80ms';

describe('the view of a run', () => {
  it('is the timeline’s own window, unless the user has chosen one', () => {
    const { session, axis } = folded(TALK);
    expect(shownWindow(session.getState())).toEqual(axis.span);
    session.setWindow({ from: 0, to: 5_000_000 });
    expect(shownWindow(session.getState())).toEqual({ from: 0, to: 5_000_000 });
    session.setWindow(undefined);
    expect(session.getState().isWindowChosen).toBe(false);
  });

  it('keeps its zoom on the screen while it follows the playhead', () => {
    const { session, axis } = folded(TALK);
    session.setWindow({ from: 0, to: 200_000 });
    session.seek(7_000_000);
    const { from, to } = session.getState().window;
    expect(from < 7_000_000 && to > 7_000_000).toBe(true);
    expect(axis.spacing(to) - axis.spacing(from)).toBeCloseTo(axis.spacing(200_000));
  });

  it('keeps the length of a dragged fault, and its clip under the pointer, while its drag recomputes the run', () => {
    const { session, axis } = folded(`${TALK}\n@300ms..600ms crash S2`, { from: 0, to: 1_500_000 });
    const scaleNow = () => timeScale(shownWindow(session.getState()), 1200, false, axis.spacing);
    const [original] = session.getState().simulation.scenario.faults;
    const [from, to] = [xOf(scaleNow(), original.at), xOf(scaleNow(), original.until)];
    for (const by of [40, 170, 333, -60]) {
      const next = draggedLine({ part: 'body', original, from, to, by, fine: false }, scaleNow(), 10_000_000);
      session.edit(changeFault(0, next), 'move', { settled: false });
      const [{ at, until }] = session.getState().draft.scenario.faults;
      expect(Math.abs(xOf(scaleNow(), at) - from - by)).toBeLessThan(8);
      expect(until - at).toBe(300_000);
    }
  });

  it('is computed beyond a dragged fault only where that can be read', () => {
    const { session, axis } = folded(
      'raft duration=20s\n@100ms..20s every=100ms C1 write x\n@5s..5.3s partition S1,S2/S3,S4,S5',
      { from: 0, to: 20_000_000 },
    );
    const [fault] = session.getState().simulation.scenario.faults;
    const reachedWith = (at) => {
      session.edit(changeFault(0, { ...fault, at, until: at + 300_000 }), 'move', { settled: false });
      return session.getState().draft.reached;
    };
    expect(reachedWith(5_001_000)).toBe(Math.max(Math.ceil(axis.folds.at(-1).from), 5_801_000));
    expect(reachedWith(18_000_000)).toBe(18_800_000);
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
