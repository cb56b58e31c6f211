/** The space-time diagram of a question about events. */

import { stampOf, withPlainVectors } from '../../core/model/trace/logical-clock.ts';
import { diagramChoices } from '../../draw/diagram/space-time/choices.ts';
import type { Arrow, Content, Dot } from '../../draw/diagram/space-time/content.ts';
import { drawLayout } from '../../draw/diagram/space-time/draw-layout.ts';
import { layOut } from '../../draw/diagram/space-time/layout.ts';
import { readRun } from '../../draw/diagram/space-time/read-run.ts';
import type { Drawing } from '../../draw/drawing.ts';
import { nameOf } from '../../story/names.ts';
import type { Picture, Question } from '../../teach/practice/question.ts';

type EventsPicture = Extract<Picture, { kind: 'events' }>;

/** A diagram that is wider than this is turned, if that makes it narrower, px. */
const WIDEST = { wide: 1000, narrow: 440 };

export function eventsPicture(
  question: Question,
  picture: EventsPicture,
  isWide: boolean,
  isAnswered: boolean,
): Drawing {
  const content = ownContent(picture, isAnswered) ?? letteredContent(question, picture, isAnswered);
  const { isDown = false, isUp = false } = picture.own ? diagramChoices(picture.own.run) : {};
  const layout = layOut(content, { isDown, isUp, isTight: !isWide });
  // The other questions say that time runs from left to right.
  const mayTurn = picture.own !== undefined || picture.showsStamps;
  if (!mayTurn || layout.bounds.width <= (isWide ? WIDEST.wide : WIDEST.narrow)) return drawLayout(layout);
  const turned = layOut(content, { isDown: !layout.isUpright, isTight: !isWide });
  return drawLayout(turned.bounds.width < layout.bounds.width ? turned : layout);
}

function ownContent({ own, events }: EventsPicture, isAnswered: boolean): Content | undefined {
  if (own === undefined) return undefined;
  const { run, asksStamps } = own;
  // With stamps, a receipt and its reply have a dot each.
  const stamps = asksStamps ? 'lamport' : 'none';
  const plain = { isBlank: false, hasWords: false, hasLetters: false, hasNumbers: false, hasVerdict: isAnswered };
  const content = readRun(run, diagramChoices(run, { ...plain, stamps }));
  if (content === undefined || !asksStamps) return content;
  const dots = content.dots.map((dot): Dot => {
    const asked = events.find(({ event }) => dot.events?.some((id) => stampOf(run.trace, id) === event));
    return asked
      ? { ...dot, words: { text: asked.letter }, stamp: isAnswered ? withPlainVectors(asked.stamp) : undefined }
      : { ...dot, stamp: undefined };
  });
  return { ...content, dots };
}

/** An event's place in the list stands for its time. */
function letteredContent(
  question: Question,
  { events, marked, showsStamps }: EventsPicture,
  isAnswered: boolean,
): Content {
  const dots = events.map(({ lane, event, letter, stamp }, at): Dot => {
    const dot = { lane, event, at, isAsked: letter === marked };
    const text = withPlainVectors(stamp);
    if (!showsStamps) return { ...dot, words: { text: letter }, stamp: isAnswered && !marked ? text : undefined };
    // The box must not tell the number of digits.
    return dot.isAsked && !isAnswered
      ? { ...dot, stamp: text.replace(/\d+/g, '0'), isBlank: true }
      : { ...dot, stamp: text };
  });
  const arrows = events.flatMap(({ event: send, to: lane }, from): readonly Arrow[] => {
    if (lane === undefined) return [];
    const to = events.findIndex((one) => one.from === from);
    return [
      to < 0
        ? { send, lane, from, to: undefined, ending: 'flying', endsAt: from + 1 }
        : { send, lane, from, to, ending: 'arrived', endsAt: to },
    ];
  });
  const lanes = question.scenario.processes.map((id) => ({ text: nameOf(question, id).replace(/.* /, '') }));
  return { lanes, dots, arrows, outages: [], span: { from: 0, to: events.length } };
}
