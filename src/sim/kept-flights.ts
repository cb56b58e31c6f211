/**
 * The messages in flight that a keyframe keeps. Where they are many, each is in several keyframes and none is ever
 * forgotten: as objects the collector of garbage would copy them all, while the page stands still. So each is written
 * once on a shelf of numbers, and a keyframe says where its own stand.
 */
import type { MessageInFlight, Shelf } from './message.ts';

/** Fewer are kept as they are; places of more do not fit 16 bits. */
export const FEWEST = 256;
const MOST = 0xffff;

const NUMBERS = 10;
const OTHERS = 4;

export interface KeptFlights {
  readonly length: number;
  /** In the order in which they were given. */
  all(): readonly MessageInFlight[];
}

export function keepFlights(flights: readonly MessageInFlight[]): KeptFlights {
  return flights.length < FEWEST || flights.length > MOST ? asTheyAre(flights) : shelved(flights);
}

function asTheyAre(flights: readonly MessageInFlight[]): KeptFlights {
  return { length: flights.length, all: () => flights };
}

function shelved(flights: readonly MessageInFlight[]): KeptFlights {
  shelve(flights.filter(({ shelf }) => shelf === undefined));
  const numberOf = new Map<Shelf | undefined, number>();
  const places = new Uint16Array(2 * flights.length);
  for (const [index, { shelf, row }] of flights.entries()) {
    if (!numberOf.has(shelf)) numberOf.set(shelf, numberOf.size);
    places[2 * index] = numberOf.get(shelf) as number;
    places[2 * index + 1] = row;
  }
  return onShelves([...numberOf.keys()] as Shelf[], places); // each has one now
}

/** A function of its own: what it gives may not hold on to the objects. */
function onShelves(shelves: readonly Shelf[], places: Uint16Array): KeptFlights {
  const length = places.length / 2;
  const read = (_: unknown, index: number) =>
    flightAt(shelves[places[2 * index] as number] as Shelf, places[2 * index + 1] as number);
  return { length, all: () => Array.from({ length }, read) };
}

function shelve(flights: readonly MessageInFlight[]): void {
  const shelf: Shelf = { numbers: new Float64Array(NUMBERS * flights.length), others: [] };
  for (const [row, flight] of flights.entries()) {
    const { at, sequence, from, to, number, copy, send, sentAt, arrivesAt, claims } = flight;
    shelf.numbers.set([at, sequence, from, to, number, copy, send, sentAt, arrivesAt, claims], NUMBERS * row);
    shelf.others.push(flight.type, flight.payload, flight.dropReason, flight.segment);
    flight.shelf = shelf;
    flight.row = row;
  }
}

function flightAt(shelf: Shelf, row: number): MessageInFlight {
  const { numbers, others } = shelf;
  let [place, other] = [NUMBERS * row, OTHERS * row];
  // Fields in the order that `transmit` gives them: the engine then takes both for one kind of object.
  return {
    at: numbers[place++],
    sequence: numbers[place++],
    from: numbers[place++],
    to: numbers[place++],
    number: numbers[place++],
    copy: numbers[place++],
    type: others[other++],
    payload: others[other++],
    send: numbers[place++],
    sentAt: numbers[place++],
    arrivesAt: numbers[place++],
    dropReason: others[other++],
    claims: numbers[place],
    segment: others[other],
    shelf,
    row,
  } as MessageInFlight; // as `shelve` wrote it
}
