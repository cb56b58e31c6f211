import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { createSession } from '../../src/store/session/session.ts';
import { stepMoment } from '../../src/store/stepping.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { runText } from '../support/gallery-run.ts';

const TEXT = 'raft duration=2s\n@500ms..2s every=200ms C1 write x';

it('goes back from moment to moment, and loses no press that comes while the one before still searches', () => {
  const known = runText(TEXT);
  const [before, last] = moments(known)
    .map(({ at }) => at)
    .filter((at) => at < 1_500_000)
    .slice(-2);
  expect(before).toBeGreaterThan(0);
  const run = runText(TEXT);
  const session = createSession(run.scenario, run.protocol);
  session.show(run, 1_500_000);
  const presses = [stepMoment(session, -1), stepMoment(session, -1)];
  expect(presses.map((press) => press.next().done)).toEqual([false, false]);
  for (const press of presses) atOnce(press);
  expect(session.getState().cursor).toBe(before);
  atOnce(stepMoment(session, 1));
  expect(session.getState().cursor).toBe(last);
});

it('leaves the playhead where a hand has put it while the step searched', () => {
  const run = runText(TEXT);
  const session = createSession(run.scenario, run.protocol);
  session.show(run, 1_500_000);
  const press = stepMoment(session, -1);
  expect(press.next().done).toBe(false);
  session.seek(777_000);
  atOnce(press);
  expect(session.getState().cursor).toBe(777_000);
});
