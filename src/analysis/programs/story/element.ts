/**
 * Follows one element of a set through the messages between servers. Their format is the program's own, so a field
 * counts as carrying elements if every number that it ever holds had been added by then. That rules out most counters.
 */
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isJsonList, isJsonObject } from '../exact-json.ts';
import { isClient } from '../settings.ts';
import { itemsOf } from '../workloads/answers.ts';
import type { TestOperation } from '../workloads/workload.ts';
import { EVENTS_PER_PIECE, type Replayed } from './replayed.ts';
import { type Flight, flightsOf } from './traffic.ts';

export interface ElementPath {
  readonly element: number;
  readonly add: TestOperation;
  /** The read that shows the element to be lost. */
  readonly lackingRead: TestOperation | undefined;
  readonly carriers: readonly Flight[];
  /** By server: the first event that shows that it got the element. */
  readonly reached: ReadonlyMap<string, EventId>;
  /** Carriers to the node of `lackingRead`, and to other servers that the element never reached. */
  readonly failed: readonly Flight[];
  /** Messages after the add whose bodies the tape has not kept. */
  readonly unsearched: number;
}

const ENVELOPE = ['msg_id', 'in_reply_to'];
const DIGITS = /^\d+$/;

/** The lost element, or else the first that was added after a fault began. undefined: the workload has no elements. */
export function* followElement(run: Replayed): Pieces<ElementPath | undefined> {
  const { tape, history, judgement, eventOf } = run;
  if (tape.settings.workload !== 'broadcast' && tape.settings.workload !== 'g-set') return undefined;
  const adds = history.filter(({ f }) => f !== 'read');
  const add =
    adds.find(({ value }) => value === judgement.lost) ??
    adds.find(({ status, invokeAt }) => status === 'ok' && invokeAt >= (tape.faults[0]?.at ?? 0)) ??
    adds[0];
  const element = add?.value;
  if (add === undefined || typeof element !== 'number') return undefined;
  const { carriers, unsearched } = yield* findCarriers(run, element);
  const reached = new Map<string, EventId>();
  const reach = (node: string, event: EventId | undefined) => {
    if (event !== undefined) reached.set(node, Math.min(event, reached.get(node) ?? event));
  };
  for (const { from, to, send, end, fate } of carriers) {
    reach(from, send);
    if (fate === 'arrived') reach(to, end);
  }
  for (const one of history)
    if (one.status === 'ok' && (one === add || itemsOf(one.result).includes(element)))
      reach(one.node, eventOf.get(one));
  const lackingRead = judgement.lost === element ? history[judgement.operations.at(-1) ?? -1] : undefined;
  const failed = carriers.filter(({ to }) => to === lackingRead?.node || !reached.has(to));
  return { element, add, lackingRead, carriers, reached, failed, unsearched };
}

function* findCarriers(
  { trace, history }: Replayed,
  element: number,
): Pieces<Pick<ElementPath, 'carriers' | 'unsearched'>> {
  const added = new Set<Json | undefined>();
  const otherFields = new Set<string>();
  const flights = new Map((yield* flightsOf(trace)).map((flight) => [flight.send, flight]));
  const found = new Map<Flight, readonly string[]>();
  let unsearched = 0;
  for (let id = 0; id < trace.length; id += 1) {
    if (id % EVENTS_PER_PIECE === 0) yield;
    if (trace.kind(id) === 'invoke') added.add(history[trace.subject(id)]?.value);
    const flight = flights.get(id);
    if (flight === undefined || isClient(flight.to)) continue;
    const body = payloadOf(trace, id);
    if (added.has(element) && isJsonObject(body) && '$abridged' in body) unsearched += 1;
    const fields: string[] = [];
    visitNumbers(body, trace.word(id), (number, field) => {
      if (!added.has(number)) otherFields.add(field);
      else if (number === element) fields.push(field);
    });
    if (fields.length > 0) found.set(flight, fields);
  }
  const carriers = [...found].filter(([, fields]) => fields.some((field) => !otherFields.has(field)));
  return { carriers: carriers.map(([carrier]) => carrier), unsearched };
}

/** Go writes a set of numbers as an object, so keys count too. */
export function visitNumbers(value: Json, field: string, visit: (number: number, field: string) => void): void {
  if (typeof value === 'number' || (typeof value === 'string' && DIGITS.test(value))) visit(Number(value), field);
  else if (isJsonList(value)) for (const item of value) visitNumbers(item, field, visit);
  else if (isJsonObject(value))
    for (const [key, item] of Object.entries(value)) {
      const isNumber = DIGITS.test(key);
      if (isNumber) visit(Number(key), field);
      if (!ENVELOPE.includes(key) && key !== '$abridged') visitNumbers(item, `${field}.${isNumber ? '*' : key}`, visit);
    }
}
