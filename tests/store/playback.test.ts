import { afterEach, expect, it, vi } from 'vitest';
import { raft } from '../../src/protocols/raft/index.ts';
import { parseScenario } from '../../src/scenario/text-or-json.ts';
import { runPlayback } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session.ts';

afterEach(() => vi.useRealTimers().unstubAllGlobals());

/** A session, and the frames that it has asked for. */
function onScreen() {
  const scenario = parseScenario('raft duration=60s', () => raft);
  if (!scenario.ok) throw new Error('the scenario does not parse');
  const session = createSession(scenario.value, raft);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
  vi.stubGlobal('cancelAnimationFrame', () => {});
  return { session, frames };
}

it('computes between frames, more where frames are rare, and never so much that the page stands still', () => {
  const { session, frames } = onScreen();
  const compute = vi.spyOn(session, 'compute').mockReturnValue();
  const stop = runPlayback(session, () => -Infinity);
  for (const [before, now] of [0, 16, 76, 2000].entries()) {
    frames.shift()?.(now);
    expect(compute).toHaveBeenCalledTimes(before);
    vi.runAllTimers();
  }
  stop();
  expect(compute.mock.calls.map(([, ms]) => ms)).toEqual([5, 5, 15, 25]);
});

it('lets the view follow the playhead after the frame, also after the last one', () => {
  const { session, frames } = onScreen();
  session.compute(60_000_000, Infinity);
  session.setState({ cursor: 59_999_999, window: { from: 59_000_000, to: 59_999_999 }, playing: true });
  const stop = runPlayback(session, () => -Infinity);
  frames.shift()?.(0);
  vi.runAllTimers();
  frames.shift()?.(16);
  expect(session.getState()).toMatchObject({ playing: false, window: { to: 59_999_999 } });
  vi.runAllTimers();
  expect(session.getState().window.to).toBe(60_000_000);
  stop();
});

it('keeps the playhead in a view that it crosses with each frame, and goes on computing', () => {
  const { session, frames } = onScreen();
  session.compute(1_000_000, Infinity);
  session.setState({ window: { from: 0, to: 1000 }, fitting: false, follows: false, playing: true });
  const compute = vi.spyOn(session, 'compute').mockReturnValue();
  const stop = runPlayback(session, () => -Infinity);
  for (const now of [0, 16, 32]) {
    frames.shift()?.(now);
    expect(session.getState().cursor).toBeLessThanOrEqual(session.getState().window.to);
    vi.runAllTimers();
  }
  stop();
  expect(compute).toHaveBeenCalledTimes(3);
});

it('computes no further than the next view for a second after a press, and only where frames are rare', () => {
  const { session, frames } = onScreen();
  const compute = vi.spyOn(session, 'compute').mockReturnValue();
  const stop = runPlayback(session, () => 0);
  for (const now of [0, 16, 76, 1100]) {
    frames.shift()?.(now);
    vi.runAllTimers();
  }
  stop();
  const { window } = session.getState();
  expect(compute.mock.calls.map(([until]) => until)).toEqual([60e6, 60e6, 2 * window.to - window.from, 60e6]);
  expect(2 * window.to).toBeLessThan(60e6);
});

it.each([
  ['stands still for what a press has asked for, where frames are rare', 60, true, 2],
  ['goes on meanwhile where they are not', 16, true, 4],
  ['goes on where nothing is fetched', 60, false, 4],
])('%s; a second after the press it plays', (_, ms, isFetching, moves) => {
  const { session, frames } = onScreen();
  session.compute(60_000_000, Infinity);
  session.play(true);
  const stop = runPlayback(
    session,
    () => 0,
    () => isFetching,
  );
  const cursors = [0, ms, 2 * ms, 3 * ms, 4 * ms, 1000].map((now) => {
    frames.shift()?.(now);
    return session.getState().cursor;
  });
  stop();
  expect(new Set(cursors.slice(1, -1)).size).toBe(moves);
  expect(cursors[5]).toBeGreaterThan(cursors[4] ?? Infinity);
});
