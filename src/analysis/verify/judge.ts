/**
 * Memoizes a claim in user code. A result is reused in every state that agrees on what the claim read to reach it: a
 * claim that reads the term only of leaders is not asked again when a follower's term changes.
 */
import { keptIn } from '../../core/base/memoize.ts';
import type { InFlightMessage, Judgement, ProcessView, ReadSet } from '../../core/sim/protocol/any-order.ts';
import type { StateClaim } from '../../core/sim/protocol/claims.ts';
import type { Interner } from './intern.ts';
import type { Processes } from './processes.ts';
import type { Local, Message } from './tables.ts';

/** Thrown by a `Walk` when a claim first reads what the states do not hold. A new `System` holds it. */
export class ReadSetGrew extends Error {}

/** One field of the processes, or their status if `field` is undefined. */
interface Column {
  readonly field: string | undefined;
  /** For each local state, the id of its value. */
  readonly ids: number[];
}

/** A decision tree. A fork reads one value of one process, and a leaf is the result. */
type Tree = Fork | { readonly by?: undefined; readonly message: string | undefined };

interface Reading {
  readonly lane: number;
  readonly column: Column;
}

interface Fork extends Reading {
  readonly by: Branches;
}

type Branches = Map<number | string, Tree>;

/** The part of a global state that a claim can read. */
export interface StateView {
  readonly processes: Processes;
  readonly locals: Int32Array;
  /** `all`: the ids of the messages in flight. */
  readonly flights: { readonly all: Int32Array };
}

/** Runs the claim. */
type Ask = (memory: number, state: StateView, inFlight: readonly InFlightMessage[]) => Judgement;

export class Judge {
  readonly claim: StateClaim;
  /** What the states hold for this claim. If it turns out to read more, its results are void. */
  readonly readings: ReadSet;
  private readonly values: Interner;
  private readonly ask: Ask;
  private readonly views: ProcessView[] = [];
  private readonly columns = new Map<string | undefined, Column>();
  /** By memory, and by the messages in flight if the claim reads them. */
  private readonly trees: Branches = new Map();

  constructor(claim: StateClaim, values: Interner, ask: Ask) {
    this.claim = claim;
    this.values = values;
    this.ask = ask;
    this.readings = claim.readings();
  }

  get readsHistory(): boolean {
    return this.readings.steps.length > 0 || this.readings.operations;
  }

  /** Returns the violation message, or undefined if the claim holds. */
  check(memory: number, state: StateView): string | undefined {
    const root = this.readings.inFlight ? `${memory} ${state.flights.all.join()}` : memory;
    let tree = this.trees.get(root);
    while (tree?.by !== undefined) tree = tree.by.get(this.idOf(tree, state));
    if (tree !== undefined) return tree.message;
    const { message, fields } = this.ask(memory, state, this.readings.inFlight ? inFlightMessages(state) : []);
    this.insert(root, this.readingsOf(fields, state), state, message);
    return message;
  }

  /** A claim always knows which processes are up. */
  private readingsOf(fields: Judgement['fields'], state: StateView): readonly Reading[] {
    const ids = state.processes.scenario.processes;
    const read =
      fields?.map(([id, field]) => [ids.indexOf(id), field] as const) ??
      ids.flatMap((_, lane) => [...this.viewOf(lane, state).fields.keys()].map((field) => [lane, field] as const));
    return [...ids.map((_, lane) => [lane, undefined] as const), ...read].map(([lane, field]) => ({
      lane,
      column: keptIn(this.columns, field, () => ({ field, ids: [] })),
    }));
  }

  /** Follows the state to where the tree ends, and adds a fork for each reading that is not on that way. */
  private insert(root: number | string, readings: readonly Reading[], state: StateView, message: string | undefined) {
    let [branches, key, left] = [this.trees, root, readings];
    for (;;) {
      const [next] = left;
      if (next === undefined && !branches.has(key)) return void branches.set(key, { message });
      // There is no leaf on the way, or the claim would not have been asked.
      const fork = (branches.get(key) ?? { lane: next?.lane, column: next?.column, by: new Map() }) as Fork;
      branches.set(key, fork);
      left = left.filter(({ lane, column }) => lane !== fork.lane || column !== fork.column);
      [branches, key] = [fork.by, this.idOf(fork, state)];
    }
  }

  private idOf({ lane, column }: Reading, state: StateView): number {
    const local = state.locals[lane] as number;
    const known = column.ids[local];
    if (known !== undefined) return known;
    const { status, fields } = this.viewOf(lane, state);
    const id = this.values.idOf(column.field === undefined ? status : fields.get(column.field));
    column.ids[local] = id;
    return id;
  }

  private viewOf(lane: number, { processes, locals }: StateView): ProcessView {
    const local = locals[lane] as number;
    const { snapshot, up } = processes.locals[local] as Local;
    this.views[local] ??= this.claim.see(snapshot, up);
    return this.views[local];
  }
}

function inFlightMessages({ processes, flights }: StateView): readonly InFlightMessage[] {
  const all = [...flights.all].map((message) => processes.messages[message] as Message);
  return all
    .filter(({ tag }) => tag !== 'copy')
    .map(({ from, to, event }) => {
      const { payload, type } = event;
      const names = { type, from: processes.idOf(from), to: processes.idOf(to) };
      return { ...(payload as InFlightMessage), ...names };
    });
}
