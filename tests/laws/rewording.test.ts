/** Moments and pictures depend on what a sentence is about: not on its words, its length or the spelling of its numbers. */

import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { thousands } from '../../src/core/base/words.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { hiddenLabels } from '../../src/draw/marks/markable.ts';
import { arrangeScene, fittedNeeds, withNeedsOf } from '../../src/draw/scene/forms.ts';
import { sceneDrawing } from '../../src/draw/scene/scene-drawing.ts';
import { readStory } from '../../src/draw/timeline/excerpt/story.ts';
import { spotlightOf, withValues } from '../../src/draw/timeline/moment/spotlight.ts';
import { timelineDrawing } from '../../src/draw/timeline/timeline-drawing.ts';
import { isScene } from '../../src/story/figure-titles.ts';
import { ownWords } from '../../src/story/moments/labels.ts';
import { chapterAt, moments } from '../../src/story/moments/moments.ts';
import { originOf } from '../../src/story/origin.ts';
import { rewritten, say } from '../../src/strings/say.ts';
import { measureScene, sceneAt } from '../../src/tell/still-scene.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { pageScene } from '../support/page-scene.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { SIZES } from '../support/scenes.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const SIZE = SIZES.laptop;
/** A tag, a quotation, or a word with all that is joined to it, such as `x+=a` or `lock-1`. */
const PIECE = /<\/?\w+>|“[^”]*”|«[^»]*»|"[^"]*"|[\p{L}\d]+(?:(?:\+?=|[.-](?=\d)|(?<=\d)\.)[\p{L}\d]+)*/gu;
const UNITS = ['s', 'ms', 'µs'];
const DIGITS = 'zero one two three four five six seven eight nine'.split(' ');
const FIELDS = ['text', 'said', 'title', 'plain', 'consequence', 'safe'];

/** A word keeps its width, so a title that is drawn needs the same room. Sorting twice changes nothing more. */
function withSortedLetters(text: string): string {
  return text.replace(/\p{L}+/gu, (word) => [...word].sort().reverse().join(''));
}

/** `2 s` becomes `2,000 ms`, and `3 votes` becomes `three votes`. */
function withOtherNumbers(text: string): string {
  return text
    .replace(
      /(?<![\w.,=])(\d+(?:\.\d\d?)?)\s(m?s)\b/g,
      (_, number, unit) => `${thousands(Math.round(number * 1000))} ${unit === 's' ? 'ms' : 'µs'}`,
    )
    .replace(/(?<![\w.,])\d(?![\w.,])/g, (digit) => DIGITS[digit]);
}

/** Rewords all texts of a sentence or moment. */
function reworderOf(run) {
  const { scenario, trace } = run;
  // An author hides a drawn title by quoting it.
  const quoted = moments(run).flatMap(({ marks = [] }) => hiddenLabels(marks));
  const data = new Set([
    ...UNITS,
    ...trace.lanes,
    ...Object.values(scenario.names ?? {}).flatMap((name) => name.split(' ')),
    ...ownWords(scenario),
  ]);
  const withWords = (text, change) =>
    text.replace(PIECE, (piece) =>
      /\P{L}/u.test(piece) || data.has(piece) || data.has(change(piece)) ? piece : change(piece),
    );
  // These would be taken for data, if anything read the words.
  const decoys = [...trace.lanes, ...[...ownWords(scenario)].slice(0, 5), 'x=99', '17'].join(' ');
  // Words of twice the length leave no room for the sentences that the lab adds. A title is drawn, so it keeps its width.
  const reword = (text, field) =>
    field === 'title'
      ? withWords(text, withSortedLetters)
      : `${withOtherNumbers(withWords(text, (word) => withSortedLetters(word.repeat(2))))} ${decoys}`;
  return (sentence) => {
    const fields = FIELDS.filter((field) => sentence?.[field] && !quoted.includes(String(sentence[field])));
    const reworded = fields.map((field) => [field, rewritten(sentence[field], (text) => reword(text, field))]);
    return sentence && { ...sentence, ...Object.fromEntries(reworded) };
  };
}

/** It has its own scenario and gallery, because sentences are cached by scenario, also those of the unedited run. */
function toldOtherwise({ scenario, protocol }, reword) {
  const wrapped = ['tell', 'outcome']
    .filter((part) => protocol[part])
    .map((part) => [part, (...given) => reword(protocol[part](...given))]);
  // An outcome may use the words of its work.
  const work = (...given) =>
    protocol.work(...given).map((one) => ({ ...one, tell: (tally) => reword({ text: one.tell(tally) }).text }));
  const gallery = protocol.gallery.map((one) => ({ ...one }));
  return runToEnd(
    { ...scenario },
    { ...protocol, gallery, work: protocol.work && work, ...Object.fromEntries(wrapped) },
  );
}

/** One line for each shape. Drawn titles are reworded too, so the order of letters does not count. */
function linesOf({ layers }): readonly string[] {
  const comparable = (key, value) => {
    if (typeof value === 'number') return Math.round(value * 100) / 100;
    return value && ['text', 'label', 'lines'].includes(key) ? withSortedLetters(String(value)) : value;
  };
  return layers.flatMap(({ shapes }) => shapes.map((shape) => JSON.stringify(shape, comparable)));
}

/** The first chapter's moments, and a function that draws the four pictures of one of them. */
function picturesOf(run, reword = (moment) => moment) {
  const chapter = atOnce(chapterAt(run, 0));
  const told = chapter.moments.map(reword);
  const story = readStory(run, { ...chapter, moments: told });
  const view = originOf(run).gallery?.view;
  const figure = view && isScene(run.protocol, view) ? view : undefined;
  const needs = atOnce(measureScene(run, figure));
  const draw = (moment) => {
    const { at } = moment;
    const spotlight = withValues(run, spotlightOf(run, moment));
    const timeline = (standsAlone) => atOnce(timelineDrawing({ ...SIZE, run, story, at, spotlight, standsAlone }));
    const input = { ...sceneAt(run, passingWorld(run, at), figure, moment), standsAlone: true };
    const alone = arrangeScene(fittedNeeds(withNeedsOf(needs, input), input), SIZE)(input);
    return {
      'scene on the page': sceneDrawing(pageScene(run, at, SIZE, figure, moment), at, SIZE),
      'scene alone': sceneDrawing(alone, at, SIZE),
      'timeline on the page': timeline(false),
      'timeline alone': timeline(true),
    };
  };
  return { moments: told, draw };
}

function expectSamePictures(run): void {
  const scenario = printText(run.scenario, run.protocol);
  const reword = reworderOf(run);
  const usual = picturesOf(run);
  // The lab's own sentences, such as those of faults, are reworded last.
  const other = picturesOf(toldOtherwise(run, reword), reword);
  const chosenIn = (pictures) => pictures.moments.map(({ at, event, repeats, result }) => [at, event, repeats, result]);
  expect(chosenIn(other), scenario).toEqual(chosenIn(usual));
  for (const [index, moment] of usual.moments.entries()) {
    const reworded = other.moments[index];
    expect(reworded.text).not.toBe(moment.text);
    const pictures = other.draw(reworded);
    for (const [name, drawing] of Object.entries(usual.draw(moment)))
      expect(linesOf(pictures[name]), `${name}: ${moment.text}\n${reworded.text}\n${scenario}`).toEqual(
        linesOf(drawing),
      );
  }
}

it.each(labProtocols.map(({ id, gallery }) => [id, gallery[0].path]))('%s: the run %s', (id, path) => {
  expectSamePictures(galleryRun(`${id}/${path}`));
});

it.each(labProtocols.map(({ id }) => id))('%s: edited runs', (id) => {
  for (let round = 0; round < sampled(casesPerProtocol(2)); round += 1) expectSamePictures(clickedRun(id, round));
});

it('rewords a sentence at its source, and keeps its data', () => {
  const run = galleryRun('fencing/figure-8-5');
  const reword = reworderOf(run);
  const { text } = reword({ text: say`${'S1'} sent x=${'old'} to 2 clients for ${20} ms.` });
  expect(text.text).toMatch(/^S1 ttssnnee x=old ttoo two ttssnnlliieecc rrooff 20,000 µs\. .* x=99 17$/);
  expect(text.data).toEqual(['S1', 'x=old', '20 ms']);
  const keyText = (one) => atOnce(chapterAt(one, 0)).key.text;
  expect(keyText(toldOtherwise(run, reword))).toBe(reword({ text: keyText(run) }).text);
});
