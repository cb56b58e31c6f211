/** The playhead goes where it is sent, and undo loses nothing, however long the run. */
import { describe, expect, it } from 'vitest';
import { advance, begin, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { setSeed } from '../../src/store/edits.ts';
import { createSession } from '../../src/store/session/session.ts';
import { isCatchingUp } from '../../src/store/session/state.ts';
import { runOf, withinMemory } from '../../src/store/undo.ts';
import { scenarioOf, whole } from '../laws/run.ts';

const MINUTE = scenarioOf('raft duration=60s');

/** A stopwatch for a slow machine: every look at it costs `ms`. */
function slow(ms: number) {
  let now = 0;
  return () => {
    now += ms;
    return now;
  };
}

describe('the playhead', () => {
  it('stands at the moment of a link, and waits there until the run is computed', () => {
    const session = createSession(MINUTE.scenario, MINUTE.protocol, slow(10));
    session.open(MINUTE.scenario, MINUTE.protocol, 50_000_000);
    expect(session.getState().cursor).toBe(50_000_000);
    expect(isCatchingUp(session.getState())).toBe(true);
    const { window } = session.getState();
    expect(window.from <= 50_000_000 && window.to >= 50_000_000).toBe(true);
    while (isCatchingUp(session.getState())) session.compute(MINUTE.scenario.duration, 100);
    expect(session.getState().cursor).toBe(50_000_000);
    expect(session.getState().simulation.reached).toBeGreaterThanOrEqual(50_000_000);
  });

  it('goes beyond what is known when it is sent there', () => {
    const session = createSession(MINUTE.scenario, MINUTE.protocol, slow(10));
    session.seek(40_000_000);
    expect(session.getState()).toMatchObject({ cursor: 40_000_000 });
    expect(isCatchingUp(session.getState())).toBe(true);
  });

  it('stands at the end of a run that met a limit, and the reason is told', () => {
    const { scenario, protocol } = scenarioOf(
      'udp-game processes=9 duration=600s\nnetwork loss=100% transport=reliable\nset tick=1ms',
    );
    const session = createSession(scenario, protocol, slow(10));
    session.seek(scenario.duration);
    while (session.getState().simulation.status === 'running') session.compute(scenario.duration, 1_000);
    const { cursor, simulation, notice } = session.getState();
    expect(cursor).toBe(simulation.reached);
    expect(notice?.text).toContain('the limit for one run');
  });
});

describe('the first view of a run', () => {
  it('is the same however fast the machine', () => {
    const windows = [slow(0), slow(4), slow(20)].map((stopwatch) => {
      const session = createSession(MINUTE.scenario, MINUTE.protocol, stopwatch);
      while (session.getState().fitting) session.compute(MINUTE.scenario.duration, 10);
      return session.getState().window;
    });
    expect(windows[1]).toEqual(windows[0]);
    expect(windows[2]).toEqual(windows[0]);
  });

  it('changes once on the way to a late moment, for everything is drawn anew with it', () => {
    const session = createSession(MINUTE.scenario, MINUTE.protocol, slow(1));
    session.open(MINUTE.scenario, MINUTE.protocol, 20_000_000);
    const windows = [session.getState().window];
    session.subscribe(({ window }) => windows.push(window));
    while (session.getState().fitting) session.compute(MINUTE.scenario.duration, 10);
    expect(windows.length).toBeGreaterThan(100);
    expect(new Set(windows).size).toBe(2);
  });
});

it('does not run from the last keyframe to a late edit at once where that takes long, and loses nothing by it', () => {
  const { scenario, protocol } = scenarioOf('raft duration=10s');
  const edited = scenarioOf('raft duration=10s\n@9s crash S1').scenario;
  const session = createSession(scenario, protocol, slow(1));
  session.show(advance(begin(scenario, protocol, 5000), scenario.duration), 9_000_000);
  session.edit(() => edited, 'crash S1');
  expect(session.getState().simulation.reached).toBeLessThan(8_900_000);
  expect(session.getState().notice?.text).toBe('crash S1. Run recomputed from 9.000 s');
  session.compute(scenario.duration, Infinity);
  expect(traceHash(session.getState().simulation.trace)).toBe(traceHash(runToEnd(edited, protocol).trace));
});

it('takes the view along where an edit, undo or the end of a what-if makes the run shorter', () => {
  const short = scenarioOf('raft duration=2s').scenario;
  const session = createSession(short, MINUTE.protocol, () => 0);
  const ways = [() => session.edit(() => short, 'shorter'), session.undo, session.backToOld];
  session.fork();
  for (const shorten of ways) {
    session.edit(() => MINUTE.scenario, 'longer');
    session.setView({ cursor: 50_500_000, window: { from: 50_000_000, to: 51_000_000 } });
    shorten();
    expect(session.getState()).toMatchObject({ cursor: 2_000_000, window: { from: 1_000_000, to: 2_000_000 } });
  }
});

describe('undo', () => {
  const { scenario, protocol } = scenarioOf('raft duration=10s');
  const edited = () => {
    const session = createSession(scenario, protocol, () => 0);
    for (let seed = 100; seed < 110; seed += 1) session.edit(setSeed(seed), 'seed');
    return session.getState();
  };

  it('keeps the runs nearest to the one in hand, as far as there is memory for them', () => {
    const { simulation, past } = edited();
    const most = 3.5 * simulation.trace.length;
    const kept = withinMemory(simulation, { past, future: [] }, most).past;
    expect(kept.map(({ scenario: { seed } }) => seed)).toEqual(past.map(({ scenario: { seed } }) => seed));
    expect(kept.at(-1)?.simulation).toBe(past.at(-1)?.simulation);
    expect(kept[0]?.simulation).toBeUndefined();
    expect(kept.reduce((sum, one) => sum + (one.simulation?.trace.length ?? 0), 0)).toBeLessThanOrEqual(most);
  });

  it('counts once what two runs have in common', () => {
    const session = createSession(scenario, protocol, () => 0);
    session.compute(scenario.duration, 1);
    for (let by = 1; by <= 10; by += 1)
      session.edit((now) => ({ ...now, faults: [{ kind: 'skew', process: 'S1', at: 9_990_000, by }] }), 'skew');
    const { simulation, past } = session.getState();
    expect(simulation.trace.length).toBeGreaterThan(2_048);
    const kept = withinMemory(simulation, { past, future: [] }, 5 * simulation.trace.length).past;
    expect(kept.every((chapter) => chapter.simulation !== undefined)).toBe(true);
  });

  it('keeps no more when the run in hand has grown', () => {
    const { simulation, past } = edited();
    const start = begin(simulation.scenario, protocol);
    const most = 2.5 * simulation.trace.length;
    const count = (now: typeof simulation) =>
      withinMemory(now, { past, future: [] }, most).past.filter((one) => one.simulation !== undefined).length;
    expect([count(start), count(simulation)]).toEqual([2, 1]);
  });

  it('computes anew what was not kept, to the same last byte', () => {
    const { simulation, past } = edited();
    const [first] = withinMemory(simulation, { past, future: [] }, 0).past;
    if (first === undefined) throw new Error('ten edits leave ten chapters');
    const run = advance(runOf(first, simulation), scenario.duration);
    expect(traceHash(run.trace)).toBe(traceHash(whole(scenario, protocol).trace));
  });
});
