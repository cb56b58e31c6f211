/** Explains dashed arrows and grey dots, in a free corner at the bottom of a finished picture. */

import * as strings from '#strings/scene.ts';
import type { Point } from '../../../core/base/geometry.ts';
import { nameOf } from '../../../story/names.ts';
import { isRoutine } from '../../../story/notable.ts';
import { circle, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import { drawArrow } from '../elements/arrow.ts';
import { claimPlace, placesAcross } from '../elements/labels.ts';
import { ROUTINE_DOT } from '../elements/travelling.ts';
import { foldedFlights } from '../input/flights.ts';
import { wordsOfMessage } from '../input/messages.ts';
import { isPreparedSlide, type SceneInput } from '../input/scene-input.ts';
import { isRoutineFlight, isUntold } from '../input/travelling-arrows.ts';
import type { Picture } from '../picture.ts';
import { occupiedIn } from './with-reason.ts';

interface Entry {
  readonly words: string;
  /** The entry reports something that the picture omits, so it may cover a line if no place is free. */
  readonly isNeeded?: true;
  /** Draws the icon. `at` is where the entry's text begins. */
  readonly icon: (at: Point) => readonly Shape[];
}

const ICON = 32;
/** The share of the frame's width that an entry may take. */
const WIDEST = 0.6;
/** During playback, the key explains routine messages if one was sent within this many of the latest events. */
const RECENT_EVENTS = 100;

const UNDER_WAY: Entry = {
  words: strings.stillUnderWay,
  icon: ({ x, y }) =>
    drawArrow(
      [
        { x: x - ICON, y },
        { x: x - 3, y },
      ],
      'muted',
      { strokeWidth: 1.4, dash: '5 4' },
    ),
};
const ROUTINE: Entry = {
  words: strings.routineMessage,
  icon: ({ x, y }) => [circle({ x: x - 10, y }, ROUTINE_DOT.radius, ROUTINE_DOT.paint)],
};

export function withMessageKey(picture: Picture, input: SceneInput): Picture {
  const entries = entriesOf(picture, input);
  if (entries.length === 0) return picture;
  const { frame, scale } = picture;
  const occupied = occupiedIn(picture, picture.ground, input.world.at);
  // The key's text scales up less than the figure does.
  const font = { ...FONTS.label, size: FONTS.label.size / Math.sqrt(Math.max(1, scale)) };
  const height = font.size + 4;
  const shapes = entries.flatMap(({ words, icon, isNeeded }) => {
    const width = ICON + textWidth(words, font);
    const corners = [frame.width - width - 10, 6].flatMap((x) =>
      [1, 2].map((row) => ({ x: frame.x + x, y: frame.y + frame.height - row * (height + 2), width, height })),
    );
    const box = claimPlace(
      isNeeded ? [...corners, ...placesAcross(frame, { width, height }).toReversed()] : corners,
      occupied,
      { mayCoverLines: isNeeded === true },
    );
    const at = box && { x: box.x + ICON, y: box.y + height / 2 };
    return at ? [...icon(at), text(words, at, font, 'muted')] : [];
  });
  return { ...picture, ground: [...picture.ground, ...shapes] };
}

/** During playback, entries that would flicker on and off with each message are left out. */
function entriesOf(picture: Picture, input: SceneInput): readonly Entry[] {
  const { focus, flights, timeAxes } = picture;
  const { world, content, upcoming } = input;
  if (timeAxes !== undefined) return [];
  const hasOwnLine = content.scene.crowd?.legend?.some(({ mark }) => mark === 'under way');
  const hasArrows = !upcoming && !hasOwnLine && focus.some(({ fate }) => fate === 'under way');
  const hasDots = upcoming ? !content.scene.phases && hasRecentRoutine(input) : flights.some(({ isFaint }) => isFaint);
  const isSample = world.drawnOneIn > 1 && flights.length > 0;
  return [
    ...(isSample
      ? [{ words: strings.oneIn(world.drawnOneIn), icon: () => [], isNeeded: true as const }]
      : undrawnEntry(picture, input)),
    ...(hasDots ? [isPreparedSlide(input) ? { ...ROUTINE, words: strings.otherMessage } : ROUTINE] : []),
    ...(hasArrows ? [UNDER_WAY] : []),
  ];
}

/**
 * An entry for messages in flight that are not drawn. The phases form, for example, omits some processes and messages.
 */
function undrawnEntry({ focus, flights, frame }: Picture, input: SceneInput): readonly Entry[] {
  const { run, world, content, hidesNotes } = input;
  const drawn = new Set([...focus, ...flights].map(({ message }) => message?.send));
  const undrawn = foldedFlights(world.drawnFlights, [])
    .map(({ flight }) => flight)
    .filter((one) => !drawn.has(one.send) && !isRoutineFlight(input, one) && isUntold({ ...input, focus: [] }, one));
  const [first, second] = undrawn;
  if (first === undefined || hidesNotes || (isPreparedSlide(input) && !input.isInteractive)) return [];
  const name = (id: string) => nameOf(content.named, id);
  const named = `${wordsOfMessage(run, content.named, first.send)} (${name(first.from)} → ${name(first.to)})`;
  const fits = ICON + textWidth(strings.alsoUnderWay(named), FONTS.label) < frame.width * WIDEST;
  const words = second || !fits ? strings.messageCount(undrawn.length) : named;
  return [{ ...UNDER_WAY, words: strings.alsoUnderWay(words), isNeeded: true }];
}

function hasRecentRoutine({ run, world }: SceneInput): boolean {
  for (let event = Math.max(0, world.events - RECENT_EVENTS); event < world.events; event += 1)
    if (run.trace.kind(event) === 'send' && isRoutine(run, event)) return true;
  return false;
}
