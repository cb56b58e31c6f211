import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { sentenceAt } from '../../src/draw/sentence-at.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { eventQuery } from '../../src/story/marks/mark-query.ts';
import { findTarget, lostMarks } from '../../src/story/marks/placed-marks.ts';
import { focusOf } from '../../src/story/moments/focus.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { shownMoment } from '../../src/tell/moment-at.ts';
import { scenarioOf } from '../laws/run.ts';
import { runText } from '../support/gallery-run.ts';

const BASE = 'raft seed=42 duration=7s\n@1s C1 write x=1';
const CRASH = '@3s..4s crash S4';
const run = (...lines) => runText([BASE, ...lines].join('\n'));
const sayAtCrash = (one) => `mark say at="${eventQuery(one, one.trace.next('crash', 0))}" text=Mine`;
const ownTimes = (one) =>
  moments(one)
    .filter(({ ownText }) => ownText)
    .map(({ at }) => at);
const draw = (one, at, figure) =>
  figureSvg(one, at, { figure, size: { width: 1200, height: 680 }, theme: 'light', hasCaption: true });
const ELECTED = 'at="first step role role=leader"';
const electedAt = moments(run()).find(({ title }) => title === 'S4 is leader').at;

it('follows a moved event, and does not pass to a like one that is added before it', () => {
  const mark = sayAtCrash(run(CRASH));
  expect(ownTimes(run('@5s..6s crash S4', mark))).toEqual([5_000_000]);
  expect(ownTimes(run('@1.5s..2s crash S4', CRASH, mark))).toEqual([3_000_000]);
});

it('keeps a mark whose event is gone, although a like event is left', () => {
  const other = '@5s..6s crash S4';
  const without = run(other, sayAtCrash(run(CRASH, other)), 'mark note at=end on=S9 text=Gone');
  expect(ownTimes(without)).toEqual([]);
  expect(lostMarks(without).map(({ text }) => text)).toEqual(['Mine', 'Gone']);
});

it('skips a moment, and adds one at a routine event', () => {
  const marked = run(`mark skip ${ELECTED}`, 'mark title at="near 5s receive AppendEntries on S1" text=Beat');
  const added = moments(marked).find(({ title }) => title === 'Beat');
  expect(
    moments(marked)
      .filter((one) => one !== added)
      .map(({ at }) => at),
  ).toEqual(
    moments(run())
      .map(({ at }) => at)
      .filter((at) => at !== electedAt),
  );
  expect(atOnce(shownMoment(marked, added.at + 1)).title).toBe('Beat');
});

it.each(['scene', 'timeline'])('hides a label and a process in the %s, and keeps own words as text', (figure) => {
  const parts = ['>vote?<', '>S2<'];
  const marked = run(
    `mark hide ${ELECTED} text="vote?"`,
    'mark hide at=start on=S2',
    `mark note ${ELECTED} on=S4 text="<b>"`,
  );
  expect(parts.filter((part) => draw(run(), electedAt, figure).includes(part))).toEqual(parts);
  expect([...parts, '<b>'].filter((part) => draw(marked, electedAt, figure).includes(part))).toEqual([]);
  expect(draw(marked, electedAt, figure)).toMatch(/&(lt|#60);b/);
});

it('hides one arrow and brings in another', () => {
  const sendsOf = (one) => focusOf(one, atOnce(shownMoment(one, electedAt))).messages.map(({ send }) => send);
  const plain = run();
  const [first, ...rest] = sendsOf(plain);
  const beat = 'first send AppendEntries';
  const marked = run(`mark hide ${ELECTED} on="${eventQuery(plain, first)}"`, `mark show ${ELECTED} on="${beat}"`);
  expect(new Set(sendsOf(marked))).toEqual(new Set([...rest, findTarget(plain, beat)]));
});

it('keeps a name on the timeline at later moments', () => {
  const marked = run(CRASH, `mark name ${ELECTED} text=Crowned`);
  expect([0, 3_000_000].map((at) => draw(marked, at, 'timeline').includes('Crowned'))).toEqual([false, true]);
});

it.each([
  'Mark Say at=“first crash” text=“Who is next; and why?”',
  'mark say at = "first crash"\ntext="Who is next; and why?"',
  'mark say at="first crash" text="Who is\nnext; and why?"',
])('reads %s', (line) => {
  expect(scenarioOf(`raft\n${line}`).scenario.marks).toEqual([
    { kind: 'say', at: 'first crash', text: 'Who is next; and why?' },
  ]);
});

it.each([
  ['mark note at=end text=a', 'needs on='],
  ['mark say at="frist crash" text=a', 'frist'],
  ['mark sya at=end', 'say'],
  ['mark pen at=end view=scene text="1,2 Z"', 'list of points'],
  [`mark name at=end text=${'a'.repeat(25)}`, 'at most 24'],
])('refuses %s', (line, cause) => {
  expect(() => scenarioOf(`raft\n${line}`)).toThrow(new RegExp(`line 2: .*${cause}`));
});

it('keeps a talk to its marked moments after an edit', () => {
  const talk = ['mark only at=start', `mark say ${ELECTED} text="A *new* leader: 2*f*n"`];
  const edited = run(CRASH, ...talk);
  expect(moments(edited).map(({ at }) => at)).toEqual([electedAt, 7_000_000]);
  const { parts } = sentenceAt(edited, worldAt(edited, electedAt), moments(edited)[0]);
  expect(parts.map(({ text, color }) => (color ? [text] : text))).toEqual(['A ', ['new'], ' leader: 2*f*n']);
});

it('leaves out a phase whose arrows are all hidden', () => {
  const text = 'two-phase-commit duration=1s\n@50ms C1 write x=1';
  const hides = ['first', '2nd', '3rd'].map((nth) => `mark hide at=end on="${nth} send Prepare"`);
  const hasPhase = (lines) => draw(runText([text, ...lines].join('\n')), 1_000_000, 'phases').includes('>prepare<');
  expect([hides.slice(1), hides].map(hasPhase)).toEqual([true, false]);
});
