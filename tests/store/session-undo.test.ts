/** What the session makes of edits: refused ones, those under a dragging hand, and undo, across protocols too. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { addFault, changeFault, setTitle } from '../../src/store/edits.ts';
import { createSession } from '../../src/store/session/session.ts';
import { scenarioOf } from '../laws/run.ts';

const raft = scenarioOf('raft seed=42 duration=3s\n@1s..2s pause S1');
const chain = scenarioOf('chain seed=7 duration=2s');

const sessionOf = ({ scenario, protocol }: typeof raft) => createSession(scenario, protocol);
const pause = (at: number) => changeFault(0, { kind: 'pause', process: 'S1', at, until: at + 500_000 });
const scenarioIn = (session: ReturnType<typeof sessionOf>): Scenario => session.getState().simulation.scenario;

describe('an edit', () => {
  it('that the system model excludes changes nothing and says why', () => {
    const session = sessionOf(scenarioOf('raft seed=42 duration=3s\nmodel process=crash-stop'));
    const before = session.getState().simulation;
    session.edit(addFault({ kind: 'restart', process: 'S1', at: 1_000_000 }), 'restart S1');
    expect(session.getState()).toMatchObject({ past: [], notice: { offers: undefined } });
    expect(session.getState().notice?.text).toMatch(/restart/);
    expect(session.getState().simulation).toBe(before);
  });

  it('under a dragging hand is one step of undo, whatever the way', () => {
    const session = sessionOf(raft);
    for (const at of [1_100_000, 1_200_000, 1_300_000]) session.edit(pause(at), 'move pause', { settled: false });
    expect(session.getState().past).toHaveLength(0);
    session.edit(pause(1_400_000), 'move pause');
    expect(scenarioIn(session).faults).toMatchObject([{ at: 1_400_000 }]);
    session.undo();
    expect(scenarioIn(session)).toBe(raft.scenario);
    expect(session.getState()).toMatchObject({ past: [], isDragging: false });
  });

  it('after an undo ends what could be done again', () => {
    const session = sessionOf(raft);
    session.edit(setTitle('One'), 'rename');
    session.undo();
    session.edit(setTitle('Two'), 'rename');
    session.redo();
    expect(scenarioIn(session).title).toBe('Two');
  });
});

describe('a change of protocol', () => {
  it('is undone and done again like any other edit', () => {
    const session = sessionOf(raft);
    session.edit(setTitle('Mine'), 'rename');
    session.replace(chain.scenario, chain.protocol, 'edit the text');
    session.edit(setTitle('A chain'), 'rename');
    for (let step = 0; step < 2; step += 1) session.undo();
    expect(session.getState().simulation).toMatchObject({ protocol: { id: 'raft' }, scenario: { title: 'Mine' } });
    for (let step = 0; step < 2; step += 1) session.redo();
    expect(session.getState().simulation).toMatchObject({ protocol: { id: 'chain' }, scenario: { title: 'A chain' } });
  });

  it('has in view what its own run has to show', () => {
    const session = sessionOf(raft);
    const { window } = session.getState();
    const short = scenarioOf('chain duration=50ms');
    session.replace(short.scenario, short.protocol, 'edit the text');
    expect(session.getState().window.to).toBeLessThanOrEqual(50_000);
    session.undo();
    expect(session.getState().window).toEqual(window);
  });

  it('is the same piece of work; opening another run is not', () => {
    const session = sessionOf(raft);
    const { opening } = session.getState();
    session.replace(chain.scenario, chain.protocol, 'edit the text');
    expect(session.getState().opening).toBe(opening);
    session.open(raft.scenario, raft.protocol);
    expect(session.getState().opening).not.toBe(opening);
  });
});
