import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { passingWorld } from '../../src/core/sim/engine/simulation.ts';
import { drawReason, reasonAt } from '../../src/draw/reason.ts';
import { initialOccupied } from '../../src/draw/scene/elements/labels.ts';
import { passesThrough } from '../../src/draw/track.ts';
import { illustrator } from '../../src/media/illustrator.ts';
import { keyDecision } from '../../src/story/moments/decision-telling.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { isOutdated } from '../../src/story/moments/outdated.ts';
import { sceneAt } from '../../src/tell/still-scene.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { defectsOf, SIZES, sceneOf } from '../support/scenes.ts';

/** With each moment's rule open. */
const reasonsIn = (run) =>
  moments(run).flatMap((moment) => {
    const reason = reasonAt(run, moment, keyDecision(run, moment)?.rule.id);
    return reason ? { moment, ...reason } : [];
  });
/** The same run, with each rule that decides a moment in other words. */
const rewritten = (path) => {
  const run = galleryRun(path);
  const rules = new Set(reasonsIn(run).map(({ moment }) => keyDecision(run, moment).rule));
  const lines = [...rules].map(
    ({ id, is, gives }) =>
      `rule ${id} "${gives === 'condition' ? `(${is}) and true` : `if true then ${is} else ${is}`}"`,
  );
  return runText([printText(run.scenario, run.protocol), ...lines].join('\n'));
};
const textsOf = ({ layers }) => layers.flatMap(({ shapes }) => shapes).filter(({ kind }) => kind === 'text');
const wordsIn = (drawing) =>
  textsOf(drawing)
    .map(({ text }) => text)
    .join(' ');
const drawerOf = (run, figure) => atOnce(illustrator(run, { figure, theme: 'light' }, SIZES.laptop));

const SCENES = [
  ['raft/leader-paused', 'scene'],
  ['raft/leader-paused', 'logs'],
  ['consensus/two-proposers', 'phases'],
  ['consensus/two-proposers', 'scene'],
];

it.each([...SCENES, ['raft/start-up', 'timeline']])(
  '%s as %s has each comparison of a rewritten rule, except beside a question',
  (path, figure) => {
    const run = rewritten(path);
    const draw = drawerOf(run, figure);
    expect(reasonsIn(run)).not.toEqual([]);
    for (const { moment, words } of reasonsIn(run)) {
      expect(wordsIn(draw({ at: moment.at }))).toContain(words);
      expect(wordsIn(draw({ at: moment.at, hidesNotes: true }))).not.toContain(words);
      expect(wordsIn(draw({ at: moment.at - 1, towards: moment }))).not.toContain(words);
    }
  },
);

it.each(SCENES)('in %s as %s it covers no card, text or arrow', (path, figure) => {
  const run = rewritten(path);
  const times = reasonsIn(run).map(({ moment }) => moment.at);
  expect(defectsOf(run, [SIZES.laptop, SIZES.phone], times, { figure })).toEqual([]);
  for (const at of times) {
    const { labels, focus } = sceneOf(run, figure).drawer(SIZES.laptop)(sceneAt(run, passingWorld(run, at), figure));
    const { box } = labels.findLast(({ kind }) => kind === 'rect');
    expect(focus.filter(({ points }) => passesThrough(points, box))).toEqual([]);
  }
});

it.each(['raft/start-up', 'quorum-membership/declare-alone'])(
  '%s has a comparison only while its rule is open',
  (path) => {
    const run = galleryRun(path);
    const [{ moment, words, rule }] = reasonsIn(run);
    for (const figure of ['scene', 'timeline'])
      expect(wordsIn(drawerOf(run, figure)({ at: moment.at }))).not.toContain(words);
    const { drawer, inputAt } = sceneOf(run, 'scene');
    const wordsWith = (openRule) =>
      wordsIn({ layers: [{ shapes: drawer(SIZES.laptop)({ ...inputAt(moment.at), openRule }).labels }] });
    expect(wordsWith(rule)).toContain(words);
    expect(wordsWith('another')).not.toContain(words);
  },
);

it('is calm for a yes, and rust for a no or where the original rule differs', () => {
  const toneOf = (run, start) => reasonsIn(run).find(({ words }) => words.startsWith(start))?.tone;
  expect(toneOf(galleryRun('raft/start-up'), 'votes (3) >')).toBe('calm');
  expect(toneOf(galleryRun('raft/remove-leader'), 'votes (2) <')).toBe('fault');
  expect(toneOf(runText('raft duration=1s\nrule enough-votes "votes > 1"'), 'votes (2) > 1')).toBe('fault');
});

it('names facts in words, and shows the comparison that a left-out rule would have made', () => {
  const run = galleryRun('consensus/no-back-off');
  const changed = runText(`${printText(run.scenario, run.protocol)}\nrule may-accept "true"`);
  expect(reasonsIn(changed).map(({ words }) => words)).toContainEqual(
    expect.stringMatching(/^not checked: ballot \S+ < promised \S+$/),
  );
  const words = reasonsIn(galleryRun('raft/figure-8')).map((one) => one.words);
  expect(words.join()).toMatch(/ term \(\d\)/);
  expect(words.join()).not.toMatch(/[a-z][A-Z]/);
});

it('shows what the original rule finds where a flaw has changed it, with times in whole milliseconds', () => {
  const wordsAt = (path) => reasonsIn(galleryRun(path)).map(({ words }) => words.replaceAll('\u00a0', ' '));
  expect(wordsAt('quorum-membership/declare-alone')).toContain('not checked: votes (1) < nodes (3) / 2');
  expect(wordsAt('monotonic/measure-with-time-of-day')).toContain('wall = 700 ms, should be 200 ms');
  expect(wordsAt('dns/authority-down')).toContain('age (371 ms) < ttl (2000 ms)');
});

it('fades once its sentence is outdated', () => {
  const run = rewritten('consensus/two-proposers');
  const draw = sceneOf(run, 'scene').drawer(SIZES.laptop);
  const inks = reasonsIn(run).flatMap(({ moment, words }) =>
    [1, 2, 5, 10, 20, 50, 100]
      .map((ms) => moment.at + 1000 * ms)
      .filter((at) => isOutdated(run, moment, at))
      .map((at) => {
        const last = draw(sceneAt(run, passingWorld(run, at), 'scene', moment)).labels.at(-1);
        return last?.text && words.endsWith(last.text) ? last.fill : 'gone';
      }),
  );
  expect(inks).toContain('gone');
  expect(inks.filter((ink) => ink !== 'gone' && ink !== 'muted')).toEqual([]);
});

it('is left out, and not cut, where it has no room', () => {
  const card = { x: 10, y: 10, width: 40, height: 20 };
  const taken = initialOccupied({ x: 0, y: 0, width: 60, height: 200 }, [card]);
  expect(drawReason({ process: 'S1', words: 'lastTerm 1 < myLastTerm 2', tone: 'fault' }, card, [13], taken)).toEqual(
    [],
  );
});
