import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { currentChapter } from '../../src/store/chapter.ts';
import { addFault } from '../../src/store/edits.ts';
import { awaitsUser, isPastEnd, plannedRun } from '../../src/store/live.ts';
import { extendRunAfterEdit } from '../../src/store/playback.ts';
import { NO_SURROUNDINGS } from '../../src/store/session/session.ts';
import { stepMoment } from '../../src/store/stepping.ts';
import { narrationOf } from '../../src/store/telling.ts';
import { newsAt, statusAt } from '../../src/story/moments/status.ts';
import { scenarioOf } from '../laws/run.ts';
import { runText } from '../support/gallery-run.ts';
import { liveSession } from '../support/live-session.ts';

const RAFT = 'raft seed=42 clients=0 duration=1s';
const open = (text = RAFT) => liveSession(scenarioOf(text));

function pastTheEnd(text = RAFT, seconds = 30) {
  const live = open(text);
  live.session.seek(Number.POSITIVE_INFINITY);
  live.play(seconds);
  return live;
}

describe('a system with timers', () => {
  it('pauses at its result, and goes on at the next Play', () => {
    const { play } = open();
    expect(play(60)).toMatchObject({ cursor: 1_000_000, playing: false });
    expect(play(30).cursor).toBeGreaterThan(1_500_000);
  });

  it('does not pause after an edit', () => {
    const { session, play } = open();
    session.edit(addFault({ kind: 'crash', process: 'S1', at: 1000 }), 'crash');
    expect(play(120, ({ cursor }) => cursor > 1_100_000).playing).toBe(true);
  });

  it('ticks slowly enough to see each heartbeat', () => {
    const { cursor } = pastTheEnd(RAFT, 10).session.getState();
    const heartbeats = (cursor - 1_000_000) / 50_000;
    expect(heartbeats).toBeGreaterThan(3);
    expect(heartbeats).toBeLessThan(12);
  });

  it('keeps its moments and its outcome, however long it is watched', () => {
    const { session, play } = pastTheEnd();
    const before = session.getState();
    const after = play(15 * 60);
    expect(after.simulation.scenario.duration).toBeGreaterThan(20_000_000);
    expect(currentChapter(after)).toBe(currentChapter(before));
    expect(narrationOf(after, after.simulation)).toBe(before.told);
    atOnce(stepMoment(session, -1));
    expect(session.getState().cursor).toBe(1_000_000);
  });

  it('rests at the limit of a run, and says so', () => {
    const { play } = pastTheEnd('timeouts duration=599.9s', 600);
    expect(play(1)).toMatchObject({ cursor: 600_000_000, playing: false });
    expect(play(1).notice.text).toMatch(/the limit for one run/);
  });

  it('keeps its end in a lesson, where Play starts again', () => {
    const { session, play } = open();
    session.surround({ ...NO_SURROUNDINGS, keepsEnd: true });
    session.start({ pausesAtEnd: false });
    expect(play(60)).toMatchObject({ cursor: 1_000_000, playing: false });
    session.play();
    expect(session.getState().cursor).toBe(0);
  });
});

describe('a system without timers', () => {
  it('rests at its end, and waits for the user', () => {
    const { session, play } = open('quorum duration=1s\n@10ms C1 write x=1');
    session.start({ pausesAtEnd: false });
    expect(awaitsUser(play(60))).toBe(true);
    expect(session.getState()).toMatchObject({ cursor: 1_000_000, playing: false });
  });

  it('goes on while a fault is still to end', () => {
    const { session } = pastTheEnd('quorum duration=1s\n@10ms..3.05s pause S1', 60);
    expect(session.getState().cursor).toBeGreaterThan(3_050_000);
    expect(awaitsUser(session.getState())).toBe(true);
  });
});

describe('an edit past the end', () => {
  function crashed(text = RAFT) {
    const live = pastTheEnd(text);
    const { session, compute } = live;
    const at = Math.ceil(session.getState().cursor);
    session.edit(addFault({ kind: 'crash', process: 'S1', at }), 'crash', { actsAt: at });
    compute();
    atOnce(extendRunAfterEdit(session));
    return { ...live, at };
  }

  it('writes a longer duration, in one step of Undo', () => {
    const { session, at } = crashed();
    const { simulation, past } = session.getState();
    expect(isPastEnd(simulation)).toBe(false);
    expect(simulation.scenario.duration).toBeGreaterThan(at + 300_000);
    expect(past.map(({ scenario }) => scenario.duration)).toEqual([1_000_000]);
  });

  it('is undone at the time of its press', () => {
    const { session, compute, at } = crashed();
    session.undo();
    compute();
    expect(session.getState().cursor).toBeCloseTo(at, -1);
    expect(plannedRun(session.getState()).scenario).toMatchObject({ duration: 1_000_000, faults: [] });
    expect(currentChapter(session.getState())).toBeDefined();
  });

  it('lets the clients work again, but only from then on', () => {
    const { session, at } = crashed('raft seed=42 duration=1s\n@300ms..1s every 100ms C1 write x');
    const { trace } = session.getState().simulation;
    const sent = trace.calls().flatMap((id) => (trace.kind(id) === 'invoke' ? trace.at(id) : []));
    expect(sent.filter((time) => time > 1_000_000 && time < at)).toEqual([]);
    expect(sent.at(-1)).toBeGreaterThan(at);
  });
});

describe('the status', () => {
  const run = runText('raft seed=42 clients=0 duration=3s\n@1s crash S1\n@2s isolate S4');

  it('takes the place of an old sentence', () => {
    expect(atOnce(newsAt(run, 170_000, undefined)).text).toMatch(/S4/);
    expect(atOnce(newsAt(run, 900_000, undefined))).toBeUndefined();
    expect(statusAt(run, 900_000).text).toBe('S4 is the leader. All processes are up. Nothing new is happening.');
  });

  it('names a whole side of a partition', () => {
    const split = runText('raft seed=42 clients=0 duration=1s\n@500ms partition S1,S2/S3,S4,S5');
    expect(statusAt(split, 510_000).text).toContain('S1 and S2 are cut off from S3, S4 and S5.');
  });

  it('names what is out of order, and everybody who acts as leader', () => {
    expect(statusAt(run, 1_900_000).text).toBe('S4 is the leader. S1 is down. Nothing new is happening.');
    expect(statusAt(run, 2_900_000).text).toMatch(/^S\d and S\d each act as leader\. S1 is down\. S4 is cut off/);
  });
});
