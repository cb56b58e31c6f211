/**
 * The messages in flight that a keyframe keeps. Where they are many, each is in several keyframes and none is ever
 * forgotten: as objects the collector of garbage would copy them all, while the page stands still. So each is written
 * once on a shelf of numbers, and a keyframe says where its own stand.
 */
import type { MessageInFlight, Shelf } from './message.ts';

/** Fewer are kept as they are; places of more do not fit 16 bits. */
export const FEWEST = 256;
const MOST = 0xffff;

const NUMBERS = 8;
const OTHERS = 6;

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
  flights.forEach(({ shelf, row }, index) => {
    if (!numberOf.has(shelf)) numberOf.set(shelf, numberOf.size);
    places[2 * index] = numberOf.get(shelf) as number;
    places[2 * index + 1] = row;
  });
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
  const numbers = new Int32Array(NUMBERS * flights.length);
  const others = new Array<unknown>(OTHERS * flights.length);
  const shelf = { numbers, others };
  let [place, other] = [0, 0];
  flights.forEach((flight, row) => {
    others[other++] = flight.at;
    numbers[place++] = flight.sequence;
    numbers[place++] = flight.from;
    numbers[place++] = flight.to;
    numbers[place++] = flight.number;
    numbers[place++] = flight.copy;
    others[other++] = flight.type;
    others[other++] = flight.payload;
    numbers[place++] = flight.send;
    numbers[place++] = flight.sentAt;
    others[other++] = flight.arrivesAt;
    others[other++] = flight.dropReason;
    numbers[place++] = flight.claims;
    others[other++] = flight.segment;
    flight.shelf = shelf;
    flight.row = row;
  });
}

function flightAt(shelf: Shelf, row: number): MessageInFlight {
  const { numbers, others } = shelf;
  let place = NUMBERS * row;
  let other = OTHERS * row;
  // Fields in the order that `transmit` gives them: the engine then takes both for one kind of object.
  return {
    at: others[other++],
    sequence: numbers[place++],
    from: numbers[place++],
    to: numbers[place++],
    number: numbers[place++],
    copy: numbers[place++],
    type: others[other++],
    payload: others[other++],
    send: numbers[place++],
    sentAt: numbers[place++],
    arrivesAt: others[other++],
    dropReason: others[other++],
    claims: numbers[place],
    segment: others[other],
    shelf,
    row,
  } as MessageInFlight; // as `shelve` wrote it
}
