/** Event objects for monitors. Logical clocks are slow to read, so they are lazy getters, which `...` does not copy. */
import type { Json, ProcessId, TrueTime } from '../scenario.ts';
import type { EventId } from './trace-event.ts';

interface Columns {
  readonly lanes: readonly ProcessId[];
  at(id: EventId): TrueTime;
  lane(id: EventId): number;
  cause(id: EventId): EventId;
  clock(id: EventId): number;
  word(id: EventId): string;
  extra(id: EventId): unknown;
  subject(id: EventId): number;
  lamport(id: EventId): number;
  vectorRecord(id: EventId): Readonly<Record<ProcessId, number>>;
}

/** An event of a process that is up. */
abstract class LazyEvent {
  readonly id: EventId;
  readonly at: TrueTime;
  readonly process: ProcessId;
  readonly clock: number;
  declare readonly cause?: EventId;
  readonly #columns: Columns;

  constructor(columns: Columns, id: EventId) {
    this.#columns = columns;
    this.id = id;
    this.at = columns.at(id);
    this.process = columns.lanes[columns.lane(id)] as ProcessId; // lanes are in range
    this.clock = columns.clock(id);
    const cause = columns.cause(id);
    if (cause >= 0) this.cause = cause;
  }

  get lamport(): number {
    return this.#columns.lamport(this.id);
  }

  get vector(): Readonly<Record<ProcessId, number>> {
    return this.#columns.vectorRecord(this.id);
  }
}

export class LazyStep extends LazyEvent {
  readonly kind = 'step';
  readonly name: string;
  readonly detail: Readonly<Record<string, Json>>;

  constructor(columns: Columns, id: EventId) {
    super(columns, id);
    this.name = columns.word(id);
    this.detail = columns.extra(id) as Readonly<Record<string, Json>>; // a step's detail
  }
}

export class LazyCall extends LazyEvent {
  readonly kind: 'invoke' | 'respond';
  readonly operation: number;

  constructor(columns: Columns, id: EventId, kind: 'invoke' | 'respond') {
    super(columns, id);
    this.kind = kind;
    this.operation = columns.subject(id);
  }
}
