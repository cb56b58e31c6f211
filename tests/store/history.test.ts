/** The history that the session holds: past the planned end, and across chapters. */

import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { addFault } from '../../src/store/edits.ts';
import { createSession } from '../../src/store/session/session.ts';
import { shownHistory } from '../../src/store/shown-history.ts';
import { historyOf, historyUpTo } from '../../src/story/history/history.ts';
import { allMoments } from '../../src/story/moments/moments.ts';
import { scenarioOf } from '../laws/run.ts';
import { liveSession } from '../support/live-session.ts';

const open = (text) => liveSession(scenarioOf(text));

const plain = ({ moments, ...row }) => ({ ...row, moments: moments.map(({ text }) => text) });

function shown(session) {
  const { simulation, history, cursor } = session.getState();
  return shownHistory(simulation, history, cursor).rows.map(plain);
}

/** The rows of the same scenario, if it were written with all the time that it has been watched. */
function written(session) {
  const { simulation, cursor } = session.getState();
  const run = runToEnd({ ...simulation.scenario }, simulation.protocol);
  return historyUpTo(historyOf(run, atOnce(allMoments(run))), cursor).map(plain);
}

describe('past the planned end', () => {
  const LATE_ELECTION = 'raft seed=42 clients=0 duration=1s\n@990ms..1.6s crash S4';
  function watched(text, until) {
    const live = open(text);
    live.session.seek(Number.POSITIVE_INFINITY);
    live.play(600, ({ cursor }) => cursor > until);
    return live;
  }

  it('lists an election and a restart', () => {
    const titles = shown(watched(LATE_ELECTION, 2_000_000).session).flatMap(({ at, text }) =>
      at > 1_000_000 ? text : [],
    );
    expect(titles).toEqual(expect.arrayContaining([expect.stringMatching(/is leader/), 'S4 restarts']));
  });

  it.each([
    LATE_ELECTION,
    'raft seed=42 clients=0 duration=1s\n@1s isolate S4',
    'swim duration=1s\n@900ms crash S2',
    'quorum duration=1s\n@10ms..1.7s pause S1\n@995ms C1 write x=1',
  ])('has the rows of a longer duration, and so has a link: %s', (text) => {
    const { session } = watched(text, 2_000_000);
    expect(shown(session).at(-1).at).toBeGreaterThan(1_000_000);
    expect(shown(session)).toMatchObject(written(session));
    const link = open(text);
    link.session.stop(Math.floor(session.getState().cursor));
    link.compute();
    expect(shown(link.session)).toEqual(shown(session));
  });

  it('keeps its rows after an edit, and after Undo', () => {
    const { session, compute } = watched(LATE_ELECTION, 2_000_000);
    const before = shown(session);
    session.edit(addFault({ kind: 'crash', process: 'S1', at: Math.ceil(session.getState().cursor) + 1 }), 'crash');
    compute();
    expect(shown(session)).toEqual(before);
    session.undo();
    compute();
    expect(shown(session)).toEqual(before);
  });

  it('writes each sentence once', () => {
    const { session, play } = watched(LATE_ELECTION, 2_000_000);
    const [{ sentences, to }] = session.getState().history.parts;
    const [later] = play(600, ({ cursor }) => cursor > to).history.parts;
    expect(later.to).toBeGreaterThan(to);
    expect(sentences.every((one, index) => one === later.sentences[index])).toBe(true);
  });
});

describe('in a run of several chapters', () => {
  const LONG = 'raft seed=42 clients=0 processes=9 duration=48s\n@1s..2s crash S1\n@47s crash S2';
  const crashes = (session) => shown(session).flatMap(({ text }) => (/crashes/.test(text) ? text : []));

  it('tells the earlier ones when they are asked for', () => {
    const link = scenarioOf(LONG);
    const opened = createSession(link.scenario, link.protocol);
    opened.open(link.scenario, link.protocol, 47_500_000);
    const { session, compute } = liveSession(link, opened);
    expect(crashes(session)).toEqual(['S2 crashes']);
    session.showEarlier();
    compute();
    expect(crashes(session)).toEqual(['S1 crashes', 'S2 crashes']);
  });

  it('keeps the rows of a chapter that is watched to its end', () => {
    const { session, compute } = open(LONG.replace('48s', '3s'));
    session.stop(47_500_000);
    compute();
    expect(session.getState().history.parts.length).toBe(2);
    expect(shown(session)).toMatchObject(written(session));
  });
});
