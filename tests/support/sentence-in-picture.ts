/** Compares a moment's sentence with the picture below it. */

import { atOnce } from '../../src/core/base/at-once.ts';
import type { Size } from '../../src/core/base/geometry.ts';
import { passingWorld, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import type { Drawing } from '../../src/draw/drawing.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import type { SceneInput } from '../../src/draw/scene/input/scene-input.ts';
import type { Picture } from '../../src/draw/scene/picture.ts';
import { sceneDrawing } from '../../src/draw/scene/scene-drawing.ts';
import { plainText, sentenceParts } from '../../src/draw/sentence.ts';
import { figureDrawer } from '../../src/media/illustrator.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import type { Moment } from '../../src/story/moments/moment.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { nameOf, withNames } from '../../src/story/names.ts';
import { originOf } from '../../src/story/origin.ts';
import { sceneOf } from './scenes.ts';

interface Shown {
  readonly drawing: Drawing;
  /** Only a scene has these. */
  readonly picture?: Picture;
  readonly input?: SceneInput;
}

/** The value of `x=3`, a vector, an amount of money, a duration, or a number that a noun such as "term" introduces. */
export const VALUE =
  /(?<==)\w+(?:\.\d+)?|\[[\d, ]+\]|\$\d+|\d[\d.,]*(?=\s(?:ms|s|µs)\b)|(?<=\b(?:term|epoch|token|version|view|timestamp)\s)\d+/g;

/**
 * What the figure that a run opens with lacks at its moments: the process that the moment is about, the processes and
 * values in the sentence's coloured phrases, and the numbered messages of its focus.
 */
export function missingFromPictures(run: Simulation, sizes: readonly Size[]): readonly string[] {
  const figure = originOf(run).gallery?.view ?? figureTitles(run.protocol)[0].id;

  return sizes.flatMap((size) => {
    const show = shower(run, figure, size);
    return moments(run).flatMap((moment) =>
      missingAt(run, figure, moment, show(moment.at)).map(
        (what) => `${size.width} px, ${moment.at / 1000} ms: ${what}`,
      ),
    );
  });
}

function shower(run: Simulation, figure: string, size: Size): (at: number) => Shown {
  if (!isScene(run.protocol, figure)) {
    const draw = atOnce(figureDrawer(run, figure, size, {}));
    return (at) => ({ drawing: draw({ at }) });
  }
  const { inputAt, drawer } = sceneOf(run, figure);
  return (at) => {
    const input = inputAt(at);
    const picture = drawer(size)(input);
    return { drawing: sceneDrawing(picture, at, size), picture, input };
  };
}

function missingAt(
  run: Simulation,
  figure: string,
  moment: Moment,
  { drawing, picture, input }: Shown,
): readonly string[] {
  const world = input?.world ?? passingWorld(run, moment.at);
  const { named } = input?.content ?? contentOf(run, world);
  const parts = sentenceParts(run, world, moment, figure);
  const sentence = plainText(parts);
  const isMoments = sentence === withNames(named, moment.text);
  const marked = parts.flatMap(({ text, color }) => (color ? [text] : [])).join(' | ');
  const drawn = drawing.layers
    .flatMap(({ shapes }) => shapes.flatMap((one) => (one.kind === 'text' ? [one.text] : [])))
    .join(' ');
  const processes = run.trace.lanes
    .filter((id) => hasWord(isMoments && id === moment.process ? sentence : marked, nameOf(named, id)))
    .filter((id) => !picture?.cards.some(({ content }) => content.id === id))
    .filter((id) => !hasWord(drawn, nameOf(named, id)) && !hasWord(drawn, id));
  const values = (marked.match(VALUE) ?? []).filter((value) => !hasWord(drawn, value));
  // A plot draws marks of its own instead of messages.
  const arrows = isMoments && picture?.timeAxes === undefined ? (input?.focus ?? []) : [];
  const messages = arrows.filter(
    ({ weight, from, to, message }) =>
      weight !== 'sibling' &&
      !picture?.focus.some(
        (one) => one.from === from && one.to === to && one.message?.send === message?.send && one.arrow.length > 0,
      ),
  );
  return [
    ...processes.map((id) => `the process ${id}`),
    ...values.map((value) => `the value ${value} of "${marked}"`),
    ...messages.map(({ words, from, to }) => `the message "${words}" ${from}-${to}`),
  ];
}

/** Punctuation and spacing may differ, as between `[1, 2]` and two cells. */
export function hasWord(text: string, word: string): boolean {
  const tokens = (one: string) =>
    ` ${one
      .toLowerCase()
      .match(/\d+(?:\.\d+)?|\p{L}+/gu)
      ?.join(' ')} `;
  return tokens(text).includes(tokens(word));
}
