/** The laws of a picture on the page, at a moment of an edited run. Each lists what is wrong. */

import { centreOf, contains, distanceToBox, padded } from '../../src/core/base/geometry.ts';
import { sendsHitBy } from '../../src/core/model/trace/fault-hits.ts';
import { PALETTE } from '../../src/draw/palette.ts';
import { linesOf } from '../../src/draw/scene/overlays/with-reason.ts';
import { distanceToTrack, passesThrough, trackThrough } from '../../src/draw/track.ts';
import { nameOf } from '../../src/story/names.ts';
import { hasWord, VALUE } from './sentence-in-picture.ts';

export const PICTURE_LAWS = {
  sentence: missingFromSentence,
  faults: undrawnFaults,
  frame: outsideFrame,
  labels: misplacedLabels,
  colors: sharedColors,
};

export function editedPictureDefects(picture, moment) {
  return Object.values(PICTURE_LAWS).flatMap((law) => law(picture, moment));
}

export function shapesOf({ ground, links, pointers, cards, focus, labels }) {
  return [
    ...[...ground, ...pointers, ...labels],
    ...links.flatMap(({ shapes, label }) => [...shapes, ...label]),
    ...cards.flatMap(({ shapes }) => shapes),
    ...focus.flatMap(({ arrow, shapes }) => [...arrow, ...shapes]),
  ];
}

function wordsIn(picture) {
  return shapesOf(picture)
    .flatMap((one) => (one.kind === 'text' ? one.text : []))
    .join(' ');
}

/** Every process that the sentence names is drawn, and every value that it marks or that breaks a claim. */
function missingFromSentence(picture, moment) {
  const { run } = picture.input;
  const named = run.trace.lanes.filter((id) => moment.text.split(/[^\w.]|\.(?!\w)/).includes(id));
  const isDrawn = (id) =>
    picture.cards.some(({ content, shapes }) => content.id === id && shapes.length > 0) ||
    hasWord(wordsIn(picture), nameOf(picture.input.content.named, id));
  // A scene has no place for a time or a length that it was not built to show.
  const marked = Object.values(moment.said.phrases)
    .join(' | ')
    .replace(/[\d.]+\s[mµ]?s\b/g, '');
  // An outcome may tell of values that are gone by the end, which is the time that its picture shows.
  const stored =
    moment.result === 'broken' && moment.event !== undefined
      ? (moment.text.match(/(?<=\b[a-z]\w*=)\w+(?:\.\d+)?/g) ?? [])
      : [];
  const drawn = wordsIn(picture);
  return [
    ...named.filter((id) => !isDrawn(id)).map((id) => `the process ${id} is not drawn`),
    ...[...(marked.match(VALUE) ?? []), ...stored]
      .filter((value) => !hasWord(drawn, value))
      .map((value) => `the value ${value} is not drawn`),
  ];
}

/** By kind of fault: words of which the picture must have one, when the fault begins. */
const FAULT_WORDS = {
  crash: /crashed|down|restarts/,
  pause: /paused|crashed/,
  isolate: /cut off/,
  partition: /partition/i,
  cut: /link cut|cut one way/i,
  wipe: /its disk/,
  restart: /restarts|its disk/,
  skew: /clock/i,
  drift: /clock/i,
  delay: /\+[\d.]+ [mµ]?s|late/,
  duplicate: /twice|duplicated/i,
  drop: /lost/i,
};

/** A fault that the sentence tells is named in the picture. A message's fault has an arrow in the colour of faults. */
function undrawnFaults(picture) {
  const { run, world, moment, about } = picture.input;
  const drawn = wordsIn(picture);
  return about.faults.flatMap(({ fault, index, phase }) => {
    if (phase === 'ends' && ['partition', 'cut', 'isolate'].includes(fault.kind))
      return /healed|works again|connected again/.test(drawn) ||
        world.links.some(({ cut, degraded }) => cut || degraded)
        ? []
        : 'the healing is not drawn';
    if (phase !== 'begins' && !(fault.kind === 'wipe' && moment.weight === 'harm')) return [];
    if (FAULT_WORDS[fault.kind]?.test(drawn) === false) return `the ${fault.kind} is not named`;
    // A chart has only the messages that its protocol draws.
    const sends = picture.timeAxes || !moment.faults?.includes(index) ? [] : sendsHitBy(run.trace, index).slice(0, 1);
    const hasArrow = (send) =>
      picture.focus.some(
        ({ message, color, arrow }) => message?.send === send && color === 'fault' && arrow.length > 0,
      );
    return sends.filter((send) => !hasArrow(send)).map(() => `the ${fault.kind} has no arrow`);
  });
}

function outsideFrame(picture) {
  const frame = padded(picture.frame, 0.5);
  return shapesOf(picture).flatMap((shape) => {
    const isInside =
      shape.kind === 'path'
        ? linesOf(shape).every((points) => points.every((point) => distanceToBox(point, frame) === 0))
        : contains(frame, padded(shape.box, shape.stroke ? (shape.strokeWidth ?? 1) / 2 : 0));
    return isInside ? [] : `a ${shape.kind} in ${shape.fill ?? shape.stroke} ${shape.text ?? ''} leaves the frame`;
  });
}

/** No other arrow or link passes through the label of a numbered arrow, or is nearer to it unless it is tied to its own. A tag touches its process. */
function misplacedLabels({ focus, links, pointers, cards, tags = [] }) {
  const ofArrows = focus
    .filter(({ shapes, weight }) => shapes.length > 0 && weight !== 'sibling')
    .flatMap(({ box, words, step, points, shapes }) => {
      const alike = focus.filter((one) => one.words === words && one.step === step);
      const isOwnLink = ({ from, to }) =>
        alike.some((one) => [from, to].includes(one.from) && [from, to].includes(one.to));
      const foreign = [
        ...focus
          .filter((one) => !alike.includes(one) && one.weight !== 'sibling')
          .flatMap(({ arrow }) => arrow.filter((one) => !one.isHead && one.opacity !== 0.45).flatMap(linesOf)),
        ...links
          .filter((one) => !one.isEdge && !isOwnLink(one))
          .flatMap(({ shapes: drawn }) => drawn.filter((one) => !one.isHead).flatMap(linesOf))
          .filter((line) => line.length > 1),
      ];
      const gapTo = (line) => distanceToTrack(centreOf(box), trackThrough(line));
      const own = Math.min(gapTo(points), ...alike.map((one) => gapTo(one.points)));
      if (foreign.some((line) => passesThrough(line, padded(box, -2)))) return `a line passes through "${words}"`;
      const isTied = pointers.some(({ label }) => label === shapes[0].label);
      return !isTied && foreign.some((line) => gapTo(line) < own - 2) ? `"${words}" is nearer to another line` : [];
    });
  const ofTags = tags.flatMap(({ process, box, isApart }) => {
    const gapTo = (card) => distanceToBox(centreOf(box), card.box);
    const own = cards.find(({ content }) => content.id === process);
    const isNearest = isApart || !own || cards.every((card) => gapTo(card) >= gapTo(own) - 1);
    return isNearest ? [] : `a tag of ${process} is nearer to another process`;
  });
  return [...ofArrows, ...ofTags];
}

const STATES = ['accent', 'fault', 'role-leading'];
/** There are so many colours for terms, sides and values. */
const DATA_COLORS = 6;
const COLOR_NAME =
  /^(following|seeking|leading|neutral|fault|now|red|orange|yellow|green|blue|pink|purple|teal|gr[ae]y|0)$/i;

/** Different terms, sides and values have different colours, and none has the colour of a state. */
function sharedColors(picture) {
  const { content } = picture.input;
  const hues = new Map();
  for (const card of content.cards) {
    const { color, rows = [] } = content.scene.cards?.[card.id] ?? {};
    hues.set(String(color), card.color);
    for (const [index, row] of rows.entries())
      for (const [place, cell] of (row.cells ?? []).entries())
        hues.set(String(cell.color), card.rows[index].cells[place].hue);
  }
  const sides = shapesOf(picture).filter(({ kind, label }) => kind === 'rect' && /^(side )?[A-D]$/.test(label ?? ''));
  for (const { label, stroke } of picture.sides ? sides : []) hues.set(`side ${label.at(-1)}`, stroke);
  const keys = [...hues].filter(([key, hue]) => hue && key !== 'undefined' && !COLOR_NAME.test(key));
  const colorOf = (hue) => PALETTE[hue][0];
  return keys.flatMap(([key, hue], index) => {
    if (STATES.some((state) => colorOf(state) === colorOf(hue))) return `${key} has the colour of a state`;
    const twin =
      keys.length <= DATA_COLORS && keys.slice(index + 1).find(([, other]) => colorOf(other) === colorOf(hue));
    return twin ? `${key} and ${twin[0]} have one colour` : [];
  });
}
