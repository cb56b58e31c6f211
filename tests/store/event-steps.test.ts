import { range } from 'd3';
import { expect, it } from 'vitest';
import { stepEvent } from '../../src/store/event-steps.ts';
import { createSession } from '../../src/store/session/session.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';

function sessionOf(run) {
  const session = createSession(run.scenario, run.protocol);
  session.show(run, 0);
  const step = (direction, span?) => {
    stepEvent(session, direction, span);
    return session.getState().steppedTo;
  };
  return { session, step };
}

it('stops at every event in both directions, also within an instant', () => {
  const run = runText('raft duration=400ms\nnetwork delay=10ms');
  const { session, step } = sessionOf(run);
  const events = range(run.trace.countAt(0), run.trace.length);
  expect(events.map(() => step(1))).toEqual(events);
  expect(events.slice(1).map(() => step(-1))).toEqual(events.toReversed().slice(1));
  session.seek(5);
  expect(session.getState().steppedTo).toBeUndefined();
});

it('takes one step for each timestamp of a logical clock, and stays inside its span', () => {
  const run = galleryRun('vector/both-ways');
  const { session, step } = sessionOf(run);
  expect(step(1, { from: 0, to: 5 })).toBeUndefined();
  expect(session.getState().cursor).toBe(5);
  const stamps = run.trace.steps('stamp', 0, run.trace.length);
  expect(stamps.map(() => step(1))).toEqual(stamps);
});
