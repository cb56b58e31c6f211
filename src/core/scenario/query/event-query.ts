/** A query for events of a whole run, such as `first step commit on S1 after 2s`. Lessons and marks share it. */
import type { TrueTime } from '../../model/scenario.ts';
import type { Selection } from '../../sim/selection/selection.ts';

/** A number where the text is one; durations are µs. */
export interface Literal {
  readonly text: string;
  readonly number: number | undefined;
  readonly unit?: 'time';
}

/** `place`: from 1, −1 is the last. */
export type OneEvent =
  | { readonly kind: 'nth'; readonly place: number; readonly events: Events }
  | { readonly kind: 'near'; readonly at: TrueTime; readonly events: Events }
  | { readonly kind: 'cause'; readonly of: OneEvent }
  /** Where a claim was broken; without a name: where the first one was. */
  | { readonly kind: 'violation'; readonly claim: string | undefined };

/** Some of a run's events. Only a query can bound them by times and by other events, since it sees the whole run. */
export interface Events {
  readonly kind: 'selection';
  readonly selection: Selection<Operand>;
  readonly bounds: readonly Bound[];
  /** Without this, `from` reads a message's own field `sender` if it has one, as stored lessons and marks expect. */
  readonly byRealSender?: true;
}

/** `in` has both ends in it, `after` and `before` have none. */
export type Bound =
  | { readonly kind: 'in'; readonly first: TrueTime; readonly last: TrueTime }
  | { readonly kind: 'after' | 'before'; readonly what: TrueTime | OneEvent };

/** A fixed value, a field of the same event as in `at>.latest`, or any process with a role. */
export type Operand = { readonly field: string } | { readonly role: string } | Literal;

/** These events, and all by which they are found. */
export function eventsWithin(rows: OneEvent | Events): readonly (OneEvent | Events)[] {
  if (rows.kind === 'violation') return [rows];
  if (rows.kind !== 'selection') return [rows, ...eventsWithin(rows.kind === 'cause' ? rows.of : rows.events)];
  const others = rows.bounds.flatMap((bound) =>
    bound.kind === 'in' || typeof bound.what === 'number' ? [] : bound.what,
  );
  return [rows, ...others.flatMap(eventsWithin)];
}
