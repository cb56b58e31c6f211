/** The words of a selection that are true of one event. Each knows which other events it is true of. */

import type { Json } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { knownWords } from '../../core/sim/goal/known-words.ts';
import { RESERVED } from '../../core/sim/goal/read-goal.ts';
import { follow } from '../../core/sim/goal/values.ts';
import { type Said, saidBy } from '../../core/sim/selection/said.ts';

export type Seen = Said & { readonly id: EventId };

export interface Trait {
  readonly text: string;
  readonly holds: (other: Seen) => boolean;
}

/** More tests would make a line hard to read. */
const MAX_TESTS = 3;
/** Later events are read this far, to see which fields tell events apart. */
const LOOK_AHEAD = 2_000;
/** Fields that number the work, which clients decide. Terms and times depend on the seed. */
const SERIALS = /^(?:transaction|request|index|matchIndex|slot|value)$/;

export function seen(trace: Trace, id: EventId): Seen {
  return { id, ...saidBy(trace.seen(id), trace) };
}

/** The events with the same kind and name, up to a little after this one. */
export function namesakesOf(trace: Trace, { id: event, name }: Seen): readonly Seen[] {
  const kind = trace.kind(event);
  const end = Math.min(trace.length, event + LOOK_AHEAD);
  const found: Seen[] = [];
  for (let id = trace.next(kind, 0, end); id < end; id = trace.next(kind, id + 1, end))
    if (name === undefined || trace.word(id) === trace.word(event)) found.push(seen(trace, id));
  return found.filter((one) => name === undefined || one.name === name);
}

/** What sort of message or step it is: a yes or a no, a heartbeat or a message with entries. */
export function sortOf({ scenario, protocol }: Simulation, event: Seen, namesakes: readonly Seen[]): readonly Trait[] {
  const { processes, keys, values } = knownWords(scenario, protocol);
  const data = [...processes, ...keys, ...values];
  const traits = fieldsOf(event).flatMap(([field, value]) => {
    const isWord = typeof value === 'string' && /^[a-z][a-z -]{1,23}$/.test(value) && !data.includes(value);
    if (typeof value === 'boolean' || (isWord && field === 'role')) return equalTo(field, value);
    const trait = isWord ? equalTo(field, value) : Array.isArray(value) && asEmptyAs(field, value);
    return trait && !namesakes.every(trait.holds) ? trait : [];
  });
  return traits.slice(0, MAX_TESTS);
}

/** The piece of work that it belongs to, such as `transaction=2`. */
export function serialsOf(event: Seen): readonly Trait[] {
  return fieldsOf(event).flatMap(([field, value]) =>
    SERIALS.test(field) && typeof value !== 'object' && /^\w{1,12}$/.test(String(value)) ? equalTo(field, value) : [],
  );
}

/** In quotes, unless it is a plain word or number. */
export function wordText(word: string): string {
  return /^(?:[A-Za-z]\w*(?:-[a-z]+)*|\d+)$/.test(word) && ![...RESERVED, 'none', 'null'].includes(word)
    ? word
    : `'${word}'`;
}

function fieldsOf({ data }: Seen): readonly (readonly [string, Json])[] {
  return Object.entries(data ?? {}).filter(([field]) => /^[a-z]\w*$/i.test(field) && !RESERVED.includes(field));
}

function equalTo(field: string, value: Json): Trait {
  return { text: `${field}=${wordText(String(value))}`, holds: ({ data }) => follow(data, [field]) === value };
}

function asEmptyAs(field: string, { length }: readonly Json[]): Trait {
  const holds = ({ data }: Seen) => Math.sign(Number(follow(data, [field, 'length']) ?? -1)) === Math.sign(length);
  return { text: `${field}.length${length > 0 ? '>' : '='}0`, holds };
}
