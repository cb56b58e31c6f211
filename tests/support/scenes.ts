/** The sizes and moments at which scenes are looked at, and what may be wrong with them. */

import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { type Box, contains, overlaps, padded, type Size } from '../../src/core/base/geometry.ts';
import { passingWorld, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { positionOf } from '../../src/draw/scene/elements/travelling.ts';
import { WALL } from '../../src/draw/scene/elements/walls.ts';
import { arrangeScene, fittedNeeds, withNeedsOf } from '../../src/draw/scene/forms.ts';
import type { Message } from '../../src/draw/scene/input/messages.ts';
import { partitionsAt, separates } from '../../src/draw/scene/input/partitions.ts';
import type { SceneInput } from '../../src/draw/scene/input/scene-input.ts';
import type { SpaceNeeds } from '../../src/draw/scene/needs/space-needs.ts';
import { linesOf } from '../../src/draw/scene/overlays/with-reason.ts';
import type { Picture } from '../../src/draw/scene/picture.ts';
import type { Shape } from '../../src/draw/shapes.ts';
import { textFloor } from '../../src/draw/text.ts';
import { linesCross, passesThrough, trackThrough, upTo } from '../../src/draw/track.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { measureScene, sceneAt } from '../../src/tell/still-scene.ts';

/** The picture below its sentence: at 1366×768, in a projected lesson, in a frame of 720×405, and on a phone. */
export const SIZES = {
  laptop: { width: 1000, height: 510 },
  lesson: { width: 680, height: 540 },
  frame: { width: 704, height: 270 },
  phone: { width: 372, height: 440 },
};

export function momentTimes(simulation: Simulation): readonly number[] {
  return moments(simulation).map(({ at }) => at);
}

interface Measured {
  readonly needs: SpaceNeeds;
  inputAt(at: number): SceneInput;
  drawer(size: Size): (input: SceneInput) => Picture;
}

let last: { readonly simulation?: Simulation; readonly scenes: Map<string | undefined, Measured> } = {
  scenes: new Map(),
};

/** A scene's needs, layouts and pictures take most of a check's time. Checks of one run in a row share them. */
export function sceneOf(simulation: Simulation, figure?: string): Measured {
  if (last.simulation !== simulation) last = { simulation, scenes: new Map() };
  if (!last.scenes.has(figure)) {
    const needs = atOnce(measureScene(simulation, figure));
    const inputAt = remembered((at: number) => sceneAt(simulation, passingWorld(simulation, at), figure));
    const drawer = remembered((size: Size) => remembered(arrangeScene(needs, size)));
    last.scenes.set(figure, { needs, inputAt, drawer });
  }
  return present(last.scenes.get(figure), 'scene');
}

function remembered<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new Map();
  return (key) => known.get(key) ?? known.set(key, compute(key)).get(key);
}

interface Options {
  readonly figure?: string;
  /** At these times, also asks for the whole focus with its words, and for no text below the floor. */
  readonly strictAt?: readonly number[];
}

/** What is wrong with the scene of a run at these sizes and times: what overlaps, is cut, or moves. */
export function defectsOf(
  simulation: Simulation,
  sizes: readonly Size[],
  times: readonly number[],
  { figure, strictAt = [] }: Options = {},
): readonly string[] {
  const { needs, inputAt, drawer } = sceneOf(simulation, figure);
  const roomWith = remembered((input: SceneInput) => withNeedsOf(needs, input));
  const inputs = [...new Set(times)].map(inputAt);
  return sizes.flatMap((size) => {
    const draw = drawer(size);
    return inputs.flatMap((input) => {
      const needed = roomWith(input);
      const picture = draw(input);
      const moves = needed !== needs && placesOf(arrangeScene(needed, size)(input)) !== placesOf(picture);
      return [
        ...(moves ? ['a card moves'] : pictureDefects(picture, input)),
        ...crossings(picture),
        ...throughWalls(picture, input),
        ...(strictAt.includes(input.world.at) ? [...focusDefects(picture, input), ...smallText(picture, size)] : []),
      ].map((defect) => `${size.width}x${size.height}: at ${input.world.at / 1000} ms ${defect}`);
    });
  });
}

/** The same for the picture of one moment, as it is saved alone. It must also keep the words that the page has. */
export function defectsAlone(simulation: Simulation, at: number, figure?: string): readonly string[] {
  const { needs, inputAt, drawer } = sceneOf(simulation, figure);
  const input = { ...inputAt(at), standsAlone: true };
  const own = fittedNeeds(withNeedsOf(needs, input), input);
  if (!own.isOfOneMoment) return [];
  const picture = arrangeScene(own, SIZES.laptop)(input);
  const lacks = (one: Picture) => [
    ...focusDefects(one, input),
    ...unlabelledSpans(one),
    ...smallText(one, SIZES.laptop).map(() => 'small text'),
  ];
  const onPage = lacks(drawer(SIZES.laptop)(inputAt(at)));
  return [
    ...pictureDefects(picture, input),
    ...crossings(picture),
    ...throughWalls(picture, input),
    ...lacks(picture).filter((defect) => !onPage.includes(defect)),
  ].map((defect) => `alone at ${at / 1000} ms ${defect}`);
}

/** The messages that a partition stops, now or soon, and whose drawn line goes on behind a wall. */
export function throughWalls(picture: Picture, input: SceneInput): readonly string[] {
  return stoppedByWalls(picture, input).flatMap(({ address, isThrough }) =>
    isThrough ? `${address} goes through a wall` : [],
  );
}

/** The drawn messages that a partition stops, if the picture has a wall. */
export function stoppedByWalls({ ground, links, focus, flights }: Picture, { run, world }: SceneInput) {
  const { scenario } = run;
  const walls = [...ground, ...links.flatMap(({ shapes }) => shapes)].flatMap((one) => {
    if (one.kind !== 'path' || one.stroke !== 'fault') return [];
    // Among phases a partition runs along the lanes, and a cut link across them.
    return linesOf(one).filter(
      ([a, b]) => one.strokeWidth === WALL.strokeWidth || (one.dash === '9 7' && a?.y === b?.y),
    );
  });
  if (walls.length === 0) return [];
  const isStopped = ({ from, to, send, copy, fate, sentAt, arrivesAt }: Message) =>
    (fate === 'lost' || world.drawnFlights.some((one) => one.send === send && one.copy === copy && one.loss)) &&
    [sentAt, fate === 'lost' ? arrivesAt : sentAt]
      .flatMap((at) => partitionsAt(scenario.faults, at))
      .some((one) => separates(one, from, to));
  return [
    ...focus.map(({ message, arrow }) => ({ message, lines: arrow.flatMap(linesOf) })),
    ...flights.map(({ message, track }) => ({ message, lines: [track.points] })),
  ]
    .filter(({ message }) => message && isStopped(message))
    .map(({ message, lines }) => ({
      address: message?.address,
      isThrough: lines
        .map(trackThrough)
        .some((track) => walls.some((wall) => linesCross(upTo(track, 1 - 2 / track.length), wall))),
    }));
}

function unlabelledSpans({ cards, labels }: Picture): readonly string[] {
  const drawn = [...labels, ...cards.flatMap(({ shapes }) => shapes)].map((one) => one.kind === 'text' && one.text);
  const wanted = cards.flatMap(({ content }) =>
    content.rows.flatMap((row) => (row.kind === 'cells' && row.span?.label) || []),
  );
  return wanted.filter((label) => !drawn.includes(label)).map((label) => `the span "${label}" has no label`);
}

function placesOf({ cards }: Picture): string {
  return JSON.stringify(cards.map(({ box }) => box));
}

export function crossings({ cards, focus, links }: Picture): readonly string[] {
  const lines = [...focus, ...links.filter(({ isSeen }) => isSeen).map((link) => ({ ...link, ...link.track }))];
  return lines.flatMap(({ from, to, points }) =>
    cards
      .filter(
        ({ content: { id }, box, radius }) =>
          id !== from && id !== to && passesThrough(points, padded(box, -0.3 * radius)),
      )
      .map(({ content }) => `the line ${from}-${to} runs through ${content.id}`),
  );
}

export function focusDefects(picture: Picture, { focus }: SceneInput): readonly string[] {
  // A chart draws elements of its own instead of messages.
  if (picture.timeAxes !== undefined) return [];
  return focus
    .filter(({ weight }) => weight !== 'sibling')
    .flatMap(({ from, to, message, words }) => {
      const mark = picture.focus.find(
        (one) => one.from === from && one.to === to && one.message?.send === message?.send,
      );
      if (mark === undefined || mark.arrow.length === 0) return [`"${words}" ${from}-${to} is not drawn`];
      return mark.lacksWords ? [`"${words}" ${from}-${to} has no room for its words`] : [];
    });
}

function smallText({ ground, labels, cards, focus, scale }: Picture, size: Size): readonly string[] {
  return [...ground, ...labels, ...[...cards, ...focus].flatMap(({ shapes }) => shapes)]
    .filter((shape) => shape.kind === 'text')
    .filter(({ text, font }) => text !== '' && font.size * scale < textFloor(size) - 0.01)
    .slice(0, 1)
    .map(({ text, font }) => `"${text}" has ${(font.size * scale).toFixed(1)} px`);
}

export function pictureDefects(picture: Picture, { world, content }: SceneInput): readonly string[] {
  const textsOf = (shapes: readonly Shape[], { x, y } = { x: 0, y: 0 }) =>
    shapes.flatMap((one) =>
      one.kind === 'text' && one.text !== ''
        ? [{ name: one.text, box: { ...one.box, x: one.box.x + x, y: one.box.y + y } }]
        : [],
    );
  const loose = [
    ...textsOf([
      ...picture.labels,
      ...picture.links.flatMap(({ label }) => label),
      ...picture.focus.flatMap(({ shapes }) => shapes),
    ]),
    ...picture.flights.flatMap((flight) => textsOf(flight.shapes, positionOf(flight, world.at))),
  ];
  const inCards = picture.cards.flatMap(({ box, shapes }) => [
    ...overlapping(textsOf(shapes)),
    ...outside(box, textsOf(shapes)),
  ]);
  const given = JSON.stringify(content.cards);
  const shortened = picture.cards
    .flatMap(({ shapes }) => textsOf(shapes))
    .filter(({ name }) => name.endsWith('…') && !given.includes(name));
  const unlabelled = content.groups.filter(({ label }) => label !== '' && !loose.some(({ name }) => name === label));
  return [
    ...overlapping([...loose, ...picture.cards.map(({ content: { id }, box }) => ({ name: id, box }))]),
    ...outside(picture.frame, [...loose, ...picture.cards.map(({ content: { id }, box }) => ({ name: id, box }))]),
    ...inCards,
    ...shortened.map(({ name }) => `"${name}" is shortened`),
    ...unlabelled.map(({ label }) => `the label "${label}" has no room`),
  ];
}

interface Named {
  readonly name: string;
  readonly box: Box;
}

function overlapping(all: readonly Named[]): readonly string[] {
  return all.flatMap((a, index) =>
    all.slice(index + 1).flatMap((b) => (overlaps(a.box, b.box) ? [`"${a.name}" overlaps "${b.name}"`] : [])),
  );
}

function outside(frame: Box, all: readonly Named[]): readonly string[] {
  return all.filter(({ box }) => !contains(frame, box)).map(({ name }) => `"${name}" is cut`);
}
