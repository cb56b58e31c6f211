/** Adds arrows for the messages in flight that the current sentence does not mention. */

import { group, sum } from 'd3';
import * as strings from '#strings/scene.ts';
import type { Flight } from '../../../core/sim/world.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { marksOfHits } from '../../../story/moments/fault-messages.ts';
import { foldedFlights, progressAt, type Shown, unreadIn } from './flights.ts';
import { type FocusArrow, wordsOfArrow } from './focus-arrows.ts';
import { messageUnderWay } from './messages.ts';
import { areEndsShown, isPausedOnMoment, isPreparedSlide, type SceneInput } from './scene-input.ts';

/** If more directed links than this carry messages, dots replace the arrows, because the labels would be unreadable. */
const MAX_ARROWS = 20;
/** If an arrow has more messages than this, its label gives their count instead of their names. */
const MAX_NAMED = 2;

/** Adds no arrows to phases and charts, which draw all messages themselves, or to a prepared slide, which uses dots. */
export function withTravelling(input: SceneInput): SceneInput {
  if (isPreparedSlide(input)) return input;
  const { world, content, hidesNotes } = input;
  const hasOwnArrows = !world.isHeld && (content.scene.phases ?? content.scene.plots) !== undefined;
  // A lesson's question may ask which message has just been sent, so do not reveal it.
  const added = hasOwnArrows || (hidesNotes && isPausedOnMoment(input)) ? [] : untoldArrows(input);
  const focus = [...input.focus, ...added].map((arrow) =>
    arrow.fate === 'under way' && arrow.message ? { ...arrow, progress: progressAt(arrow.message, world.at) } : arrow,
  );
  return { ...input, focus };
}

/** One arrow for each direction of a link. It follows the oldest message, and its label covers all of them. */
function untoldArrows(input: SceneInput): readonly FocusArrow[] {
  const { run, world, content, moment, upcoming = [] } = input;
  const wanted = (flights: readonly Flight[]) =>
    flights.filter((one) => one.waitsAt !== 'link' && !isRoutineFlight(input, one) && isUntold(input, one));
  const all = [
    ...foldedFlights(wanted(world.flights), wanted([...world.undelivered, ...unreadIn(world)])),
    ...wanted(upcoming).map((flight) => ({ flight, behind: 0 })),
  ];
  const links = group(all, ({ flight }) => `${flight.from} ${flight.to}`);
  if (links.size === 0 || links.size > MAX_ARROWS) return [];
  const marks = marksOfHits({ ...run, trace: run.trace.prefix(world.events) }, moment ?? {});
  const arrowOf = ({ flight }: Shown): FocusArrow => {
    const message = messageUnderWay(run, content.named, flight);
    const { from, to, send, fate, waitsAt } = message;
    const words = waitsAt ? strings.waitingMessage(message.words) : message.words;
    return { from, to, words, fate, message, weight: 'chain', step: undefined, mark: marks.get(send), isUntold: true };
  };
  return [...links.values()].flatMap((onLink) => {
    const [oldest, ...later] = onLink.toSorted((a, b) => a.flight.send - b.flight.send);
    if (oldest === undefined) return [];
    const sent = [oldest, ...later.filter(({ flight }) => flight.sentAt <= world.at)];
    const count = sum(sent, ({ behind }) => behind + 1);
    if (count === 1) return { ...arrowOf(oldest), isUpcoming: oldest.flight.sentAt > world.at };
    return { ...arrowOf(oldest), mark: undefined, count, words: wordsOfAll(sent.map(arrowOf), count) };
  });
}

function wordsOfAll(arrows: readonly FocusArrow[], count: number): string {
  const [first = '', ...others] = new Set(arrows.map(wordsOfArrow));
  if (others.length === 0 && arrows.length === count) return strings.repeated(first, count);
  if (arrows.every(({ message }) => message?.waitsAt)) return strings.messagesWait(count);
  return count <= MAX_NAMED ? [first, ...others].join(', ') : strings.messageCount(count);
}

export function isRoutineFlight({ run }: SceneInput, { type, payload }: Flight): boolean {
  return run.protocol.isRoutine?.(type, payload) === true;
}

/**
 * Whether a message has no focus arrow yet and may be drawn: it joins two shown processes, and no author has hidden it.
 */
export function isUntold(input: SceneInput, flight: Flight): boolean {
  return (
    flight.from !== flight.to &&
    areEndsShown(input, flight) &&
    !visibilityIn(input.moment).hidden.includes(flight.send) &&
    !input.focus.some(({ message }) => message?.send === flight.send && message.copy === flight.copy)
  );
}
