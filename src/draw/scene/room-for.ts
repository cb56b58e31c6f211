/** Computes a scene's space requirements at one time, including the measurements specific to its form. */

import { FONTS, textWidth } from '../text.ts';
import type { Content } from './content.ts';
import { wordsOfMessage } from './messages.ts';
import type { FormOf } from './picture.ts';
import { addPair, mergeRooms, NO_ROOM, type PairRoom, pairKey, type Room, roomOf } from './room.ts';
import type { Still } from './still.ts';

export function roomFor(formOf: FormOf, content: Content): Room {
  return { ...roomOf(content), measures: new Map(Object.entries(formOf(content.scene).measure?.(content) ?? {})) };
}

/** Grows `room` to fit anything in the still that the survey missed. Returns the same object if it already fits. */
export function grownRoom(formOf: FormOf, room: Room, { run, world, content, focus }: Still): Room {
  const pairs = new Map<string, PairRoom>();
  for (const { from, to, send } of world.drawnFlights)
    if (!room.pairs.has(pairKey(from, to)))
      addPair(pairs, from, to, textWidth(wordsOfMessage(run, content.named, send), FONTS.strong));
  for (const { from, to, words } of focus)
    if (!room.pairs.has(pairKey(from, to))) addPair(pairs, from, to, textWidth(words, FONTS.strong));
  return mergeRooms(mergeRooms(room, roomFor(formOf, content)), { ...NO_ROOM, pairs });
}
