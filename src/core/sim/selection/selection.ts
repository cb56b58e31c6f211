/** A selection of events, such as `send Vote from S1,S2 yes=true`. Goals and the lessons' queries share it. */

import { type Compiled, comparing } from '../../language/compile.ts';
import type { Comparison, Value } from '../../language/expression.ts';
import type { EventKind } from '../../model/trace/trace-event.ts';

export const PLACES = ['on', 'to', 'from'] as const;
export type Place = (typeof PLACES)[number];

/** An operand stands for a process or a value. In a goal it may be a variable, and in a query another field. */
export interface Selection<Operand> {
  /** undefined: any kind. */
  readonly kind: EventKind | undefined;
  /** The name of a step, timer or operation, the type of a message, or the reason of a loss. */
  readonly name: string | undefined;
  readonly places: readonly { readonly place: Place; readonly among: readonly Operand[] }[];
  readonly tests: readonly FieldTest<Operand>[];
}

export interface FieldTest<Operand> {
  readonly path: readonly string[];
  readonly by: Comparison;
  readonly value: Operand;
}

/** Reads an event where it is kept: in a trace, or in a state of a search. undefined: the event has no such part. */
export interface EventReader<Event, Operand> {
  part(event: Event, part: 'kind' | 'name' | Place): string | undefined;
  field(event: Event, path: readonly string[]): Value | undefined;
  /** `place`: where it stands for a process. */
  operand(operand: Operand, place?: Place): Compiled<Event>;
}

export function matcherOf<Event, Operand>(
  { kind, name, places, tests }: Selection<Operand>,
  { part, field, operand }: EventReader<Event, Operand>,
): (event: Event) => boolean {
  const all = [
    ...places.map(({ place, among }) => {
      const processes = among.map((one) => operand(one, place));
      return (event: Event) => processes.some((process) => process(event) === part(event, place));
    }),
    ...tests.map(({ path, by, value }) => comparing<Event>(by, (event) => field(event, path), operand(value))),
  ];
  return (event) =>
    (kind === undefined || part(event, 'kind') === kind) &&
    (name === undefined || part(event, 'name') === name) &&
    all.every((test) => test(event));
}

/** The beginning of a selection as it is written, such as `operation read`. */
export function eventText(kind: string | undefined, name: string | undefined): string {
  return [kind === 'invoke' ? 'operation' : (kind ?? 'event'), name].filter(Boolean).join(' ');
}

/** Reads `first`, `second`, `3rd` and so on. */
export function ordinalIn(word: string): number | undefined {
  const [, digits] = /^([1-9]\d{0,6})(?:st|nd|rd|th)$/.exec(word) ?? [];
  return Number(digits ?? ['first', 'second', 'third'].indexOf(word) + 1) || undefined;
}
