import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { flawNote } from '../../src/draw/flaw-note.ts';
import { drawPremise } from '../../src/draw/map/map-premise.ts';
import { FONTS } from '../../src/draw/text.ts';
import { illustrator } from '../../src/media/illustrator.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { departuresOf } from '../../src/story/departures.ts';
import { findFlawPlace, tellFlawPlace } from '../../src/story/flaw-place.ts';
import { galleryRun, mended, runText } from '../support/gallery-run.ts';
import { printed } from '../support/svg.ts';

const PATH = 'two-phase-commit/forget-vote';
const NOTE = 'A participant writes its yes to stable storage before it sends it.';

it.each(['phases', 'scene', 'timeline', 'statechart'])('the exported %s names a rule that is left out', (figure) => {
  expect(figureSvg(galleryRun(PATH), 300_000, { figure, hasCaption: false })).toContain(NOTE);
  expect(figureSvg(mended(PATH), 300_000, { figure })).not.toContain('Rule left out');
});

it('keeps the size of a slide, and gives no hint beside a question', () => {
  const size = { width: 1000, height: 500 };
  const draw = atOnce(illustrator(galleryRun(PATH), { figure: 'phases', theme: 'light' }, size));
  const slides = [draw({ at: 0 }), draw({ at: 0, hidesNotes: true })];
  expect(slides).toMatchObject([size, size]);
  expect(slides.map((slide) => printed(slide).includes(NOTE))).toEqual([true, false]);
});

it('finds the process at which the rule would have acted, and marks it in no export', () => {
  const run = galleryRun('raft/forget-vote');
  const { process, at } = atOnce(findFlawPlace(run));
  expect(process).toBe('S3');
  expect(figureSvg(run, at)).not.toContain('>!<');
  expect(figureSvg(run, at, { figure: 'timeline' })).not.toContain('>rule left out<');
});

it('marks no place where the missing rule changes nothing', () => {
  expect(atOnce(findFlawPlace(runText('raft duration=1s\nbreak forget-vote')))).toBeUndefined();
});

const FEW_VOTES = 'raft duration=1s\nrule enough-votes "votes>=2"';

it('names a changed rule with its expression, and finds where it first matters', () => {
  const run = runText(FEW_VOTES);
  const place = atOnce(findFlawPlace(run));
  expect(figureSvg(run, 0)).toMatch(/Rule changed:.*majority.* is replaced by votes ≥ 2/s);
  expect(figureSvg(run, place.at, { figure: 'timeline' })).not.toContain('>rule changed<');
  expect(tellFlawPlace(run, place)).toMatch(/^With the original rules/);
  expect(drawPremise(run, { ending: '' }, 900, FONTS.label).shapes[0].text).toContain(
    'Rule changed: enough-votes → votes ≥ 2.',
  );
});

it('abridges a long expression in a small picture', () => {
  const run = runText(
    `raft duration=1s\nrule enough-votes "${Array(14).fill('votes + servers > 1000000').join(' or ').slice(0, -3)}"`,
  );
  const note = flawNote(run, { width: 372, height: 440 });
  expect(note.height).toBeLessThan(90);
  expect(printed(note)).toMatch(/enough-votes.*…/s);
});

it('announces neither a flaw that a rule line overrides, nor a line that restores the original', () => {
  const labelsWith = (text) =>
    departuresOf(runText(`raft duration=1s\nbreak forget-vote\n${text}`)).map(({ label }) => label);
  expect(labelsWith('rule keeps-vote "true"')).toEqual([]);
  expect(labelsWith('rule keeps-vote "1 > 2"')).toEqual(['Rule changed:']);
  expect(labelsWith('rule keeps-log "false"')).toEqual(['Rule changed:', 'Rule left out:']);
});
