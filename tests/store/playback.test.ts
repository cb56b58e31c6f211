import { describe, expect, it } from 'vitest';
import { addFault, setSeed } from '../../src/store/edits.ts';
import { sessionPlayer } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session/session.ts';
import { scenarioOf } from '../laws/run.ts';

/** Each reading of its clock takes a millisecond, so that little is computed at once. */
function open() {
  const { scenario, protocol } = scenarioOf('raft duration=20s');
  let ms = 0;
  const session = createSession(scenario, protocol, () => ms++);
  const player = sessionPlayer(session);
  const compute = () => {
    while (player.needsComputing()) player.compute(10);
    return session.getState().simulation;
  };
  return { session, player, compute };
}

describe('playback', () => {
  it('keeps the playhead in view, and stops at the end', () => {
    const { session, player, compute } = open();
    expect(compute().status).toBe('finished');
    session.setView({ window: { from: 0, to: 1000 } });
    session.follow(false);
    session.setSpeed(10);
    session.play();
    while (player.isPlaying()) {
      player.move(100);
      const { cursor, window } = session.getState();
      expect(cursor >= window.from && cursor <= window.to).toBe(true);
    }
    expect(session.getState().cursor).toBe(20_000_000);
  });

  it('computes no further than the view during a drag', () => {
    const { session, compute } = open();
    session.edit(addFault({ kind: 'crash', process: 'S1', at: 1000 }), 'drag', { settled: false });
    compute();
    const { draft } = session.getState();
    expect(draft.reached).toBeGreaterThanOrEqual(session.getState().window.to);
    expect(draft.reached).toBeLessThan(2 * session.getState().window.to);
  });

  it('computes the old run of a what-if too', () => {
    const { session, compute } = open();
    session.fork();
    session.edit(setSeed(9), 'seed');
    compute();
    expect(session.getState().reference?.simulation.status).toBe('finished');
  });
});

describe('a computation that the user has stopped', () => {
  function stopped() {
    const opened = open();
    opened.session.seek(19_000_000);
    opened.player.compute(50);
    opened.session.stopComputing();
    return opened;
  }

  it('stays where it is, with the playhead in the computed part', () => {
    const { session, player } = stopped();
    const { cursor, simulation, window } = session.getState();
    expect([cursor, player.needsComputing()]).toEqual([simulation.reached, false]);
    expect(window.from).toBeLessThanOrEqual(cursor);
  });

  it('goes on as far as a seek asks, and while the run plays', () => {
    const { session, player, compute } = stopped();
    session.seek(10_000_000);
    expect(compute().status).toBe('running');
    expect(compute().reached).toBeGreaterThanOrEqual(10_000_000);
    session.play();
    expect(player.needsComputing()).toBe(true);
  });

  it('goes on to the end when it is resumed, or the run is edited', () => {
    const [resumed, edited] = [stopped(), stopped()];
    resumed.session.resumeComputing();
    edited.session.edit(setSeed(9), 'seed');
    expect([resumed.compute().status, edited.compute().status]).toEqual(['finished', 'finished']);
  });
});
