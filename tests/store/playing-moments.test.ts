import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { currentChapter } from '../../src/store/chapter.ts';
import { addFault } from '../../src/store/edits.ts';
import { sessionPlayer } from '../../src/store/playback.ts';
import { createSession, NO_SURROUNDINGS } from '../../src/store/session/session.ts';
import { SPEEDS } from '../../src/store/speeds.ts';
import { seekKeyMoment, stepMoment } from '../../src/store/stepping.ts';
import { readingMs } from '../../src/store/tempo.ts';
import { keyMoment, moments } from '../../src/story/moments/moments.ts';
import { runText } from '../support/gallery-run.ts';

const FRAME_MS = 20;
const run = runText('raft duration=20s\n@15s crash S1');
const times = moments(run)
  .map(({ at }) => at)
  .filter((at) => at > 0);

function open() {
  const session = createSession(run.scenario, run.protocol);
  const player = sessionPlayer(session);
  const compute = () => {
    while (player.needsComputing()) player.compute(5);
  };
  /** The playhead in each frame, until playing stops. */
  const frames = () => {
    const seen: number[] = [];
    while (player.isPlaying()) {
      player.move(FRAME_MS);
      seen.push(session.getState().cursor);
    }
    return seen;
  };
  compute();
  return { session, compute, frames };
}

it('rests exactly at each moment, and takes a few seconds to the next however far it is', () => {
  const { session, frames } = open();
  session.play();
  const seen = frames();
  expect(seen.at(-1)).toBe(20_000_000);
  for (const [index, at] of times.slice(0, -1).entries()) {
    expect(seen.filter((one) => one === at).length * FRAME_MS).toBeGreaterThan(900);
    expect((seen.indexOf(times[index + 1] ?? 0) - seen.lastIndexOf(at)) * FRAME_MS).toBeLessThan(8000);
  }
});

it('plays the way to the next moment, and jumps at a second press', () => {
  const { session, frames } = open();
  const next = () => atOnce(stepMoment(session, 1, { plays: true }));
  next();
  expect(frames().length).toBeGreaterThan(3);
  expect(session.getState().cursor).toBe(times[0]);
  next();
  next();
  expect(session.getState()).toMatchObject({ cursor: times[2], playing: false });
});

it('keeps the moments during a drag, and finds the new ones after it', () => {
  const { session, compute } = open();
  const { chapter } = session.getState();
  const crash = addFault({ kind: 'crash', process: 'S2', at: 5_000_000 });
  session.edit(crash, 'crash', { settled: false });
  compute();
  expect(session.getState().chapter).toBe(chapter);
  session.edit(crash, 'crash');
  compute();
  expect(currentChapter(session.getState())?.moments.map(({ at }) => at)).toContain(5_000_000);
});

it('finds the key moment of a run that is not computed yet', () => {
  const session = createSession(run.scenario, run.protocol);
  atOnce(seekKeyMoment(session));
  expect(session.getState().cursor).toBe(atOnce(keyMoment(run))?.at);
});

describe('at the opening', () => {
  const opened = (state = {}) => {
    const session = createSession(run.scenario, run.protocol);
    session.surround({ ...NO_SURROUNDINGS, allowsMotion: true });
    session.start(state);
    return { session, player: sessionPlayer(session) };
  };
  const msToFirstMoment = (state?) => {
    const { session, player } = opened(state);
    while (player.needsComputing()) player.compute(5);
    let ms = 0;
    for (; session.getState().cursor < times[0]; ms += FRAME_MS) player.move(FRAME_MS);
    return ms;
  };

  it('time moves before the moments are known, but stops short of the first event', () => {
    const { session, player } = opened();
    session.compute(1_000_000, Infinity);
    player.move(FRAME_MS);
    expect(session.getState().cursor).toBeGreaterThan(0);
    for (let ms = 0; ms < 2900; ms += FRAME_MS) player.move(FRAME_MS);
    expect(run.trace.countAt(session.getState().cursor)).toBe(run.trace.countAt(0));
  });

  it('the first moment comes when the opening sentence is read, and sooner after a static page', () => {
    const reading = readingMs(moments(run)[0].text, SPEEDS.usual);
    expect(msToFirstMoment()).toBeGreaterThanOrEqual(reading);
    expect(msToFirstMoment({ readMs: 2000 })).toBeLessThan(msToFirstMoment());
  });
});
