/** Time belongs to the user. The law `paused` tries the same with random presses. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { addFault, setSeed } from '../../src/store/edits.ts';
import { awaitsUser } from '../../src/store/live.ts';
import { stepMessage } from '../../src/store/message-steps.ts';
import { sessionPlayer } from '../../src/store/playback.ts';
import { createSession, NO_SURROUNDINGS } from '../../src/store/session/session.ts';
import { scenarioOf } from '../laws/run.ts';

function open(at: number, text = 'raft seed=42 duration=1s', allowsMotion = true) {
  const { scenario, protocol } = scenarioOf(text);
  const session = createSession(scenario, protocol);
  session.surround({ ...NO_SURROUNDINGS, allowsMotion });
  session.open(scenario, protocol, at);
  const player = sessionPlayer(session);
  const wait = (frames = 0) => {
    for (let frame = 0; frame <= frames; frame += 1) {
      while (player.needsComputing()) player.compute(50);
      if (frame < frames && player.isPlaying()) player.move(100);
    }
    return session.getState();
  };
  const crash = (process: string) => {
    const actsAt = Math.ceil(session.getState().cursor);
    session.edit(addFault({ kind: 'crash', process, at: actsAt }), 'Crash', { actsAt });
    return session.getState();
  };
  wait();
  return { session, wait, crash };
}

describe('a press', () => {
  it('is one write, and a frame between two moments writes only the playhead', () => {
    const { session, wait, crash } = open(400_000);
    const writes = { session: 0, playhead: 0 };
    session.subscribe(() => (writes.session += 1));
    session.playhead.subscribe(() => (writes.playhead += 1));
    crash('S4');
    expect(writes).toEqual({ session: 1, playhead: 0 });
    wait();
    session.frame(401_000);
    Object.assign(writes, { session: 0, playhead: 0 });
    session.frame(402_000);
    expect(writes).toEqual({ session: 0, playhead: 1 });
  });

  it('plays on after a link and at a result, but not after the user has paused or moved the playhead', () => {
    const plays = (act) => {
      const { session, crash } = open(400_000);
      act(session);
      return crash('S4').playing;
    };
    expect([() => {}, (session) => session.showEnd()].map(plays)).toEqual([true, true]);
    expect([(session) => session.pause(), (session) => session.seek(300_000)].map(plays)).toEqual([false, false]);
    expect(plays((session) => [session.pause(), session.stop()])).toBe(false);
  });

  it('is refused at the limit of a run, which is not at rest', () => {
    const { session, crash } = open(600_000_000, 'ping-heartbeat processes=2 duration=600s');
    expect(awaitsUser(session.getState())).toBe(false);
    expect(crash('S1')).toMatchObject({ past: [], notice: { offers: 'restart' } });
    session.seek(599_000_000);
    expect(crash('S1').past).toHaveLength(1);
  });
});

describe('Undo', () => {
  it('of a press returns to its time, pauses and hides the future, and so does Redo', () => {
    const { session, wait, crash } = open(100_000);
    crash('S1');
    expect(wait(60).cursor).toBeGreaterThan(150_000);
    for (const step of [session.undo, session.redo]) {
      step();
      expect(wait(10)).toMatchObject({ cursor: 100_000, playing: false, isResultHidden: true });
      session.seek(900_000);
    }
  });

  it('of a setting or a drag leaves the playhead', () => {
    const { session } = open(100_000);
    session.edit(setSeed(3), 'Seed');
    for (const settled of [false, true])
      session.edit(addFault({ kind: 'crash', process: 'S1', at: 200_000 }), 'Drag', { settled, actsAt: 200_000 });
    session.pause(700_000);
    session.undo();
    session.undo();
    expect(session.getState()).toMatchObject({ cursor: 700_000, past: [] });
  });
});

describe('One message', () => {
  it.each([true, false])('stops at each arrival and loss, and at no heartbeat (motion: %s)', (allowsMotion) => {
    const text = 'raft seed=42 processes=3 clients=0 duration=1s\n@0s crash S2';
    const { session, wait } = open(0, text, allowsMotion);
    const stops = [];
    for (let press = 0; press < 20 && session.getState().notice === undefined; press += 1) {
      atOnce(stepMessage(session));
      const { simulation, steppedTo, isPausedByUser, notice } = wait(200);
      expect(isPausedByUser).toBe(true);
      if (notice === undefined) stops.push(`${simulation.trace.kind(steppedTo)} ${simulation.trace.word(steppedTo)}`);
    }
    expect(stops.toSorted()).toEqual(['lost crashed', 'receive RequestVote', 'receive RequestVoteReply']);
    expect(session.getState().notice.text).toMatch(/^No more messages/);
  });
});
