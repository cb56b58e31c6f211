/**
 * The questions that a lesson or a plot can put to a run: the terms that they add to the language of rules.
 * `count step commit on S1 after 2s > 3` · `process of last step role role=leader` · `claim linearizable broken`
 */

import type { Expression } from '../../language/expression.ts';
import { partsWithin } from '../../language/expression.ts';
import type { Measure } from '../../sim/protocol/work.ts';
import type { Events, OneEvent } from './event-query.ts';
import { eventsWithin } from './event-query.ts';

export type Query = Expression<Phrase | Quantity>;

/** What is true of a run or not. */
export type Phrase =
  | { readonly kind: 'claim'; readonly claim: string; readonly broken: boolean }
  /** The claim's verdict is true: it is neither broken nor undecided. */
  | { readonly kind: 'upheld'; readonly claim: string }
  /** No claim is broken. */
  | { readonly kind: 'claims' }
  /** A situation, as in the list of interesting moments, came about. */
  | { readonly kind: 'situation'; readonly situation: string }
  /** A rule is changed by a `rule` line; without a name: any. */
  | { readonly kind: 'changed'; readonly rule: string | undefined }
  /** A rule of the algorithm is left out; without a name: any. */
  | { readonly kind: 'flaw'; readonly flaw: string | undefined }
  | {
      readonly kind: 'order';
      readonly one: OneEvent;
      readonly order: 'before' | 'concurrent';
      readonly other: OneEvent;
    }
  | { readonly kind: 'some'; readonly events: Events };

export type Quantity =
  | ({ readonly kind: 'measure' } & NamedMeasure)
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'field'; readonly field: string; readonly event: OneEvent }
  | { readonly kind: 'count'; readonly events: Rows }
  | { readonly kind: 'aggregate'; readonly by: Aggregate; readonly field: string; readonly events: Rows }
  | { readonly kind: 'gap'; readonly events: Events };

export const AGGREGATES = ['count', 'different', 'sum', 'smallest', 'largest', 'median'] as const;
export type Aggregate = (typeof AGGREGATES)[number];

export type Rows = OneEvent | Events;

export type NamedMeasure = Pick<Measure, 'id' | 'name' | 'unit'>;

export function termsOf(query: Query): readonly (Phrase | Quantity)[] {
  return partsWithin(query).flatMap((part) => (part.kind === 'term' ? [part.term] : []));
}

/** All events that a term names, the outermost first. */
export function eventsOfTerm(term: Phrase | Quantity): readonly Rows[] {
  if (term.kind === 'order') return [term.one, term.other].flatMap(eventsWithin);
  return 'events' in term ? eventsWithin(term.events) : 'event' in term ? eventsWithin(term.event) : [];
}
