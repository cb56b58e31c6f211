/** One side of a comparison of two runs. Its lanes are mapped to places: process indices that both runs share. */
import { type Pieces, walk } from '../../base/pieces.ts';
import type { Fault, ProcessId, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';

/** The parts of a run that are compared. */
export interface Compared {
  readonly trace: Trace;
  readonly reached: TrueTime;
  readonly scenario: { readonly faults: readonly Fault[] };
}

/** For each place, the first own vector counter at which the process can know of the change; Infinity if never. */
export type Borders = number[];

export interface Side {
  readonly trace: Trace;
  readonly faults: readonly Fault[];
  /** Number of events compared. */
  readonly end: number;
  /** Maps between lanes and places. `laneOf` is −1 if this run has no such process. */
  readonly placeOf: readonly number[];
  readonly laneOf: readonly number[];
  /** The number of the place's ticks among the first `length` events. */
  readonly ticksBelow: (place: number, length: number) => number;
  /** The place's event with own vector counter `counter`, or −1. */
  readonly tick: (place: number, counter: number) => EventId;
}

export function sideOf({ trace, scenario }: Compared, names: readonly ProcessId[], until: TrueTime): Side {
  const end = trace.countAt(until);
  const known = trace.prefix(end);
  const laneOf = names.map((name) => trace.lanes.indexOf(name));
  return {
    trace,
    end,
    faults: scenario.faults,
    placeOf: trace.lanes.map((name) => names.indexOf(name)),
    laneOf,
    ticksBelow: (place, length) => {
      const lane = laneOf[place] ?? -1;
      return lane < 0 ? 0 : trace.prefix(length).tickCount(lane);
    },
    tick: (place, counter) => {
      const lane = laneOf[place] ?? -1;
      return lane < 0 || counter > known.tickCount(lane) ? -1 : known.tick(lane, counter);
    },
  };
}

/** Propagates the borders along this run's messages. Returns whether any border moved. */
export function* widen({ trace, end, placeOf }: Side, borders: Borders): Pieces<boolean> {
  let widened = false;
  yield* walk(0, end, (id) => {
    if (trace.kind(id) !== 'receive') return;
    const lane = trace.lane(id);
    const to = placeOf[lane] ?? -1;
    const border = borders[to] ?? 0;
    const counter = trace.vector(id, lane);
    if (counter >= border) return;
    const sent = trace.cause(id);
    const from = trace.lane(sent);
    if (trace.vector(sent, from) < (borders[placeOf[from] ?? -1] ?? Infinity)) return;
    borders[to] = counter;
    widened = true;
  });
  return widened;
}
