/** The space requirements of a scene on the page: the room, which edits do not change, and those of the current run. */

import { formNameOf } from '../form-name.ts';
import { mergeNeeds, NO_NEEDS, type SpaceNeeds } from './space-needs.ts';

export interface MeasuredScene {
  /** Determines the positions. If undefined, `own` determines them. */
  readonly room: SpaceNeeds | undefined;
  /** The requirements of the current run. They only add detail, so they may be measured later. */
  readonly own: SpaceNeeds | undefined;
}

/**
 * Combines the run's own requirements with the positions of `room`. A link stays even if an edit removed its messages.
 */
export function inRoom(own: SpaceNeeds, room: SpaceNeeds | undefined): SpaceNeeds {
  if (!hasSameForm(room, own)) return own;
  const merged = mergeNeeds(room, own);
  const pairs = room.isGuess ? own.pairs : merged.pairs;
  return {
    ...own,
    room,
    cards: new Map([...merged.cards].filter(([id]) => own.cards.has(id))),
    pairs: new Map([...pairs].filter(([, { a, b }]) => own.cards.has(a) && own.cards.has(b))),
  };
}

/**
 * The requirements while the run is stepped by hand. Cards and discs have space for the buttons, so they keep the
 * room's positions. Other forms get a new layout.
 */
export function needsForManualPlay(own: SpaceNeeds, room: SpaceNeeds | undefined): SpaceNeeds {
  const keepsPlaces = ['cards', 'crowd'].includes(formNameOf(own.scene));
  return { ...inRoom(own, keepsPlaces ? room : undefined), focuses: [], isByHand: true };
}

/** Until the run is measured, its axes and its legend are taken from the room. */
export function expectedNeeds(now: SpaceNeeds, room: SpaceNeeds | undefined): SpaceNeeds {
  if (!hasSameForm(room, now)) return now;
  const { measures, keyIcons, groupDepth } = room;
  return mergeNeeds(now, { ...NO_NEEDS, measures, keyIcons, groupDepth });
}

function hasSameForm(room: SpaceNeeds | undefined, { scene }: SpaceNeeds): room is SpaceNeeds {
  return room !== undefined && formNameOf(room.scene) === formNameOf(scene);
}
