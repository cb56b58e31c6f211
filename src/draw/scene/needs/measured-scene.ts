/** What a run's scene needs on the page: a room that no edit changes, and the details of the run itself. */

import { formNameOf } from '../form-name.ts';
import { mergeNeeds, NO_NEEDS, type SpaceNeeds } from './space-needs.ts';

export interface MeasuredScene {
  /** It gives the places. undefined: there is none, and `own` gives them. */
  readonly room: SpaceNeeds | undefined;
  /** Of the run itself. It only adds detail, so it may come later. */
  readonly own: SpaceNeeds | undefined;
}

/** `own` on the places of `room`. Links that an edit has silenced stay. */
export function inRoom(own: SpaceNeeds, room: SpaceNeeds | undefined): SpaceNeeds {
  if (!suits(room, own)) return own;
  const merged = mergeNeeds(room, own);
  const pairs = room.isGuess ? own.pairs : merged.pairs;
  return {
    ...own,
    room,
    cards: new Map([...merged.cards].filter(([id]) => own.cards.has(id))),
    pairs: new Map([...pairs].filter(([, { a, b }]) => own.cards.has(a) && own.cards.has(b))),
  };
}

/** Only cards and discs have room for buttons where they stand. The other forms are laid out for them. */
export function byHand(own: SpaceNeeds, room: SpaceNeeds | undefined): SpaceNeeds {
  const keepsPlaces = ['cards', 'crowd'].includes(formNameOf(own.scene));
  return { ...inRoom(own, keepsPlaces ? room : undefined), focuses: [], isByHand: true };
}

/** Until the run is measured, its axes and its key are those of the room. */
export function expectedNeeds(now: SpaceNeeds, room: SpaceNeeds | undefined): SpaceNeeds {
  if (!suits(room, now)) return now;
  const { measures, keyIcons, groupDepth } = room;
  return mergeNeeds(now, { ...NO_NEEDS, measures, keyIcons, groupDepth });
}

function suits(room: SpaceNeeds | undefined, { scene }: SpaceNeeds): room is SpaceNeeds {
  return room !== undefined && formNameOf(room.scene) === formNameOf(scene);
}
