/** A kind of process: its machine, its durable state, and its description. */

import type { Result } from '../../base/result.ts';
import type { Json, ProcessId } from '../../model/scenario.ts';
import type { CardAccess, ProcessDescription } from '../protocol/presentation.ts';
import type { ProtocolSyntax } from '../protocol/syntax.ts';
import type { Machine, Reducer, Snapshot } from '../statechart/machine.ts';
import type { World } from '../world.ts';
import type { ChartOf } from './chart.ts';
import { type Facts, readersOf, rowsOf } from './facts.ts';
import type { InitialFields } from './initial.ts';

/** The state type of a machine. */
export type StateOf<Of extends Machine> =
  Of extends ChartOf<infer State> ? State : Of extends Reducer<infer State> ? State : never;

/** Paxos ballots include the proposer, because two proposers can use the same round. */
export type EpochNumber = number | { readonly round: number; readonly process: ProcessId };

export interface KindSpec<Of extends Machine, State = StateOf<Of>> {
  readonly machine: Of;
  /** The state that survives a crash: a list of fields, or a function of the state. Defaults to nothing. */
  readonly durable?: readonly (keyof State & string)[] | ((state: State) => unknown);
  /** Parses `initial S1 term=6` into stable storage, per field or as a whole. By default no field is accepted. */
  readonly initial?: InitialFields | ((values: Readonly<Record<string, Json>>) => Result<unknown, string>);
  /** For the manual, where `initial` is a function: the values that each field takes. */
  readonly initialHelp?: Readonly<Record<string, string>>;
  /** The inverse of a function-valued `initial`. Claims in user code read its result. */
  readonly initialOf?: (state: State) => Readonly<Record<string, Json>>;
  /** What else goals and claims in user code see: a list of fields, or a function of the state. They also see `epoch`. */
  readonly fields?: readonly (keyof State & string)[] | ((state: State) => Readonly<Record<string, Json>>);
  /**
   * What the inspector shows of it, and what else goals can name. Claims in user code do not see these, and a new one
   * never changes the meaning of a goal. If none of them has a row, each simple field of the state gets one.
   */
  readonly facts?: Facts<State>;
  /** A few words beside its name. Defaults to the epoch, as in `term 2`. */
  readonly badge?: (state: State, role: string) => string | null | undefined;
  /** The votes that it is collecting. */
  readonly votes?: (state: State, role: string) => ProcessDescription['votes'];
  /** The card has words that the process makes up, such as names of blocks, so a goal gets no warning for an unknown one. */
  readonly makesWords?: true;
  /** Gives goals a field for each key of the scenario, where `initialOf` does not. */
  readonly storedValue?: (state: State, key: string) => Json | undefined;
  /**
   * The current role; the kernel records each change. Defaults to the top-level chart state. Clients have none by
   * default.
   */
  readonly role?: (state: State, value: string) => string;
  /** The results of `role`. Needed only if several kinds have one: by default they are the roles of no other kind. */
  readonly roles?: readonly string[];
  /**
   * The role's counter, such as `term`, `ballot` or `token`; null until it has one. Recorded with the role and coloured
   * by value.
   */
  readonly epoch?: {
    readonly name: string | ((state: State) => string);
    /** The name on the page. Defaults to `name`, which the trace uses. */
    readonly title?: string;
    readonly of: (state: State) => EpochNumber | null;
  };
  /** The event types of a reducer's timers. A chart's timers are found automatically. */
  readonly timers?: readonly string[];
  /** Those of the timers that only extensions of its chart start. */
  readonly extensionTimers?: readonly string[];
  /** For a client that follows a request's `via`. */
  readonly entryPoints?: ProtocolSyntax['entryPoints'];
}

/** The parts of a kind that scenarios set and goals read. */
export type StateAccessors<State> = Pick<KindSpec<Machine, State>, 'initial' | 'initialHelp' | 'initialOf' | 'fields'>;

/** A kind with its types erased. `kind()` has checked them. */
// biome-ignore lint/suspicious/noExplicitAny: kinds of different states stand in one table
export type Kind = KindSpec<any, any>;

export function kind<Of extends Machine>(spec: KindSpec<Of>): Kind {
  return spec;
}

/** The state of a process, or undefined if it runs another machine. */
export function stateOf<Of extends Machine>(machine: Of, snapshot: Snapshot): StateOf<Of> | undefined {
  // The snapshot comes from this machine, so its context has the machine's state type.
  return (snapshot.machine as unknown) === machine ? (snapshot.context as StateOf<Of>) : undefined;
}

/** The state of a process in the world, or undefined if it runs another machine. */
export function stateIn<Of extends Machine>(
  machine: Of,
  world: World,
  process: ProcessId | undefined,
): StateOf<Of> | undefined {
  const found = world.processes.find(({ id }) => id === process);
  return found === undefined ? undefined : stateOf(machine, found.snapshot);
}

/** The states of all processes that run this machine. */
export function statesIn<Of extends Machine>(machine: Of, { processes }: World): StateOf<Of>[] {
  return processes.flatMap<StateOf<Of>>(({ snapshot }) => stateOf(machine, snapshot) ?? []);
}

/** The same without those that are crashed. */
export function livingStates<Of extends Machine>(machine: Of, { processes }: World): StateOf<Of>[] {
  return processes.flatMap<StateOf<Of>>(({ status, snapshot }) =>
    status === 'crashed' ? [] : (stateOf(machine, snapshot) ?? []),
  );
}

/** Applies a list of fields, or a function, to a state. */
export function selected<Part>(
  part: readonly string[] | ((state: unknown) => Part) | undefined,
  { context }: Snapshot,
): Part | Readonly<Record<string, Json>> | undefined {
  if (typeof part === 'function') return part(context);
  return part && Object.fromEntries(part.map((field) => [field, context[field]]));
}

export function cardOf(kind: Kind): CardAccess {
  const { facts = [], storedValue, makesWords, epoch, fields } = kind;
  const ofEpoch = typeof epoch?.name === 'string' ? [{ field: epoch.name, of: epoch.of }] : [];
  return {
    direct: [
      ['role', (snapshot) => roleOf(kind, snapshot)],
      ...readersOf([...ofEpoch, ...(Array.isArray(fields) ? fields : [])]),
    ],
    fields: readersOf(facts),
    makesWords: makesWords === true,
    storedValue: storedValue && (({ context }, key) => storedValue(context, key) ?? null),
  };
}

export function roleOf({ role }: Kind, { context, value }: Snapshot): string {
  const state = outermost(value);
  return role === undefined ? state : role(context, state);
}

export function epochNameOf({ epoch }: Kind, state: unknown): string | undefined {
  return typeof epoch?.name === 'function' ? epoch.name(state) : epoch?.name;
}

export function describe(kind: Kind, snapshot: Snapshot): ProcessDescription {
  const role = roleOf(kind, snapshot);
  const { context } = snapshot;
  const number = kind.epoch?.of(context) ?? undefined;
  const badge = kind.badge?.(context, role);
  const votes = kind.votes?.(context, role);
  return {
    role,
    ...(number === undefined
      ? {}
      : { epoch: roundOf(number), badge: `${kind.epoch?.title ?? epochNameOf(kind, context)} ${roundOf(number)}` }),
    ...(badge != null && { badge }),
    ...(votes && { votes }),
    facts: rowsOf(kind.facts ?? [], context, role, Array.isArray(kind.durable) ? kind.durable : []),
  };
}

function roundOf(number: EpochNumber): number {
  return typeof number === 'number' ? number : number.round;
}

/** The top-level state, e.g. `holding` for `{ holding: 'reading' }`. Substates do not change the role. */
function outermost(value: string | object): string {
  return typeof value === 'string' ? value : String(Object.keys(value)[0]);
}

/** Assigns processes to kinds by their names. */
export interface Cast {
  readonly kindOf: (process: ProcessId) => string;
  /** The names of `count` processes. Defaults to `S1…Sn`. */
  readonly named?: (count: number) => readonly ProcessId[];
  /** Returns an error message if the names are invalid. */
  readonly check?: (processes: readonly ProcessId[], clients: readonly ProcessId[]) => string | undefined;
}
