/** What a run's scene needs, as `tellRun` delivers it. */

import { formNameOf } from '../form-name.ts';
import { mergeNeeds, type SpaceNeeds } from './space-needs.ts';

export interface MeasuredScene {
  /** Of the unedited run, which gives the places. undefined: there is none, and `own` gives them. */
  readonly unedited: SpaceNeeds | undefined;
  /** Of the run itself. It only adds detail, so it may come later. */
  readonly own: SpaceNeeds | undefined;
}

/** `own` on the places of `unedited`. Links that an edit has silenced stay. */
export function withUneditedLayout(own: SpaceNeeds, unedited: SpaceNeeds | undefined): SpaceNeeds {
  if (unedited === undefined || formNameOf(unedited.scene) !== formNameOf(own.scene)) return own;
  const { cards, pairs } = mergeNeeds(unedited, own);
  return {
    ...own,
    unedited,
    cards: new Map([...cards].filter(([id]) => own.cards.has(id))),
    pairs: new Map([...pairs].filter(([, { a, b }]) => own.cards.has(a) && own.cards.has(b))),
  };
}
