/** What the session tells of its run, and when. */

import { describe, expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { addFault } from '../../src/store/edits.ts';
import { editTitle } from '../../src/store/name-edits.ts';
import { sessionPlayer } from '../../src/store/playback.ts';
import { createSession } from '../../src/store/session/session.ts';
import { answeredStep, answerIn, answerWanted, missingNarration } from '../../src/store/telling.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { originOf } from '../../src/story/origin.ts';
import { shownTitle } from '../../src/story/title.ts';
import { scenarioOf } from '../laws/run.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';

const START = galleryRun('raft/leader-crashes');
const crash = addFault({ kind: 'crash', process: 'S2', at: 500_000 });

function open() {
  const session = createSession(START.scenario, START.protocol);
  const player = sessionPlayer(session);
  const told = () => {
    while (player.needsComputing()) player.compute(5);
    const state = session.getState();
    return { ...state, answer: answerIn(state, state.simulation) };
  };
  return { session, told };
}

describe('the answer', () => {
  it('is not computed for a gallery run, and comes before the new moments after an edit', () => {
    const { session, told } = open();
    const { answer, chapter } = told();
    expect(answer).toBeUndefined();
    session.edit(crash, 'crash');
    const chaptersWithAnswer = [];
    session.subscribe((state) => state.told?.answer && chaptersWithAnswer.push(state.chapter));
    expect(told().answer.effect.faults).toEqual([START.scenario.faults.length]);
    // The answer, the moments and the history each change the session once.
    expect(chaptersWithAnswer.map((one) => one === chapter)).toEqual([true, false, false]);
  });

  it('is not computed for a link, which has no last edit', () => {
    const { scenario, protocol } = runText('raft duration=2s\n@1s crash S2');
    expect(answerWanted(createSession(scenario, protocol).getState())).toBeUndefined();
  });

  it('is named by its press, also after a step that changes no run', () => {
    const { session } = open();
    session.edit(crash, 'Crash S2');
    editTitle(session, 'Our outage', 'rename');
    expect(answeredStep(session.getState()).label).toBe('Crash S2');
  });

  it('is found again after Undo and Redo', () => {
    const { session, told } = open();
    told();
    session.edit(crash, 'crash');
    const { answer } = told();
    session.undo();
    expect(told().answer).toBeUndefined();
    session.redo();
    expect(told().answer).toBe(answer);
  });

  it('is not to a step that replaces the run, whatever its label, also after Redo', () => {
    const { session, told } = open();
    told();
    session.edit(crash, 'step');
    expect(answerWanted(session.getState())).toEqual({ before: START.scenario });
    session.revise(START, 'step', { isReplaced: true });
    session.undo();
    session.redo();
    expect(answerWanted(session.getState())).toBeUndefined();
  });
});

describe('a run that is renamed', () => {
  it('stays an edit of its gallery run, also when its text is read again', () => {
    const { session, told } = open();
    session.edit(crash, 'crash');
    const before = told();
    editTitle(session, 'Our outage', 'rename');
    const text = printText(told().simulation.scenario, START.protocol);
    expect(text).toContain('title "Our outage"\norigin "leader-crashes"\n');
    const read = runText(text);
    expect(originOf(read).ownFaults).toEqual([START.scenario.faults.length]);
    expect(moments(read).map(({ text }) => text)).toEqual(before.chapter.moments.map(({ text }) => text));
    expect(shownTitle(read.scenario, read.protocol)).toBe('Our outage');
  });

  it.each([START.scenario.title, ''])('needs no origin under the title "%s"', (title) => {
    const { session, told } = open();
    editTitle(session, 'Our outage', 'rename');
    editTitle(session, title, 'rename');
    expect(told().simulation.scenario).toEqual({ ...START.scenario, title });
  });
});

describe('a long run that plays', () => {
  it('leaves its rest to spare time, and tells its outcome when it is paused', () => {
    const { scenario, protocol } = scenarioOf('raft duration=40s\n@10ms..40s every=30ms C1 write x');
    const session = createSession(scenario, protocol);
    const player = sessionPlayer(session);
    session.play();
    while (!player.canWait()) player.compute(5);
    expect(session.getState().chapter).toBeDefined();
    while (player.needsComputing()) player.compute(50);
    expect(session.getState().simulation.status).toBe('finished');
    expect(session.getState().told.outcome).toBeUndefined();
    session.pause();
    expect(missingNarration(session.getState())).toEqual({ outcome: true });
  });
});
