/**
 * The only module that imports XState at run time. It runs a machine as a pure function from snapshot and event to
 * snapshot and effects. Most charts are compiled to a table. The others go through `machine.transition` with one
 * reused, inert scope per machine, because XState's public `transition()` creates an actor on every call. A test checks
 * that all three ways agree (docs/dev/adr/statecharts.md).
 */
import { type AnyActor, type AnyActorScope, createActor } from 'xstate';
import { type CompiledChart, compile, enter, react } from './compiled-chart.ts';
import type { Chart, Effect, Machine, ProcessEvent, ProcessInput, Reaction, Reducer, Snapshot } from './machine.ts';

/** Re-exported for `define/chart.ts`. */
export { createMachine } from 'xstate';

export type { Effect, ProcessEvent } from './machine.ts';

/** An action that type-checks only in a chart with this context. */
export type Action<Context> = (given: { readonly context: Context }) => void;

/** Wraps a pure function as a guard or delay. A compiled chart calls `compute` directly. */
export function query<Context, Event, Answer>(compute: (context: Context, event: Event) => Answer) {
  return Object.assign(({ context, event }: { context: Context; event: Event }) => compute(context, event), {
    compute,
  });
}

/**
 * Wraps a pure function (state in, state and effects out) as a chart action. The state is assigned first, then the
 * effects run in order as named actions. It implements `resolve` like XState's built-in actions, which is faster than
 * `enqueueActions` with `assign`. A test checks that both agree (docs/dev/adr/statecharts.md).
 */
export function action<Context, Event>(
  compute: (context: Context, event: Event) => readonly [Context, readonly Effect[]],
): Action<Context> {
  const resolve = (_: unknown, snapshot: Snapshot, { context, event }: { context: Context; event: Event }) => {
    const [next, effects] = compute(context, event);
    return [next === context ? snapshot : { ...snapshot, context: next }, undefined, effects];
  };
  return Object.assign(() => {}, { type: 'lightcone.acting', resolve, compute });
}

interface Scope {
  readonly effects: Effect[];
  readonly scope: Parameters<Chart['transition']>[2];
}

const scopes = new WeakMap<Chart, Scope>();

export function isChart(machine: Machine): machine is Chart {
  return 'transition' in machine;
}

/** Applies one event to a chart or reducer, as a pure function. */
export function transition(
  machine: Machine,
  snapshot: Snapshot,
  event: ProcessEvent,
): readonly [Snapshot, readonly Effect[]] {
  if (!isChart(machine)) return reduce(machine, snapshot, event);
  const compiled = compiledOf(machine);
  return (compiled && react(compiled, snapshot, event)) ?? interpret(machine, snapshot, event);
}

const compiledCharts = new WeakMap<Chart, { readonly table: CompiledChart | undefined }>();

function compiledOf(machine: Chart): CompiledChart | undefined {
  let cached = compiledCharts.get(machine);
  if (cached === undefined) {
    cached = { table: compile(machine) };
    compiledCharts.set(machine, cached);
  }
  return cached.table;
}

/** Applies one event using XState instead of the compiled table. */
export function interpret(
  machine: Chart,
  snapshot: Snapshot,
  event: ProcessEvent,
): readonly [Snapshot, readonly Effect[]] {
  const cached = scopeOf(machine);
  cached.effects.length = 0;
  const next = machine.transition(snapshot, event, cached.scope) as Snapshot;
  if (next.status === 'error') throw next.error;
  return [next, cached.effects.slice()];
}

/** The machine's initial snapshot and the effects of entering it. */
export function start(machine: Machine, input: unknown): readonly [Snapshot, readonly Effect[]] {
  if (!isChart(machine)) return reducerSnapshot(machine, machine.start(input as ProcessInput)); // only the kernel starts reducers
  const cached = scopeOf(machine, input); // also for a compiled chart: a scope needs an input, and `interpret` has none
  const compiled = compiledOf(machine);
  if (compiled !== undefined) return enter(compiled, input);
  cached.effects.length = 0;
  const snapshot = machine.getInitialSnapshot(cached.scope, input) as Snapshot;
  if (snapshot.status === 'error') throw snapshot.error;
  return [snapshot, cached.effects.slice()];
}

function reduce(machine: Reducer, snapshot: Snapshot, event: ProcessEvent): readonly [Snapshot, readonly Effect[]] {
  const handle = Object.hasOwn(machine.on, event.type) ? machine.on[event.type] : machine.otherwise;
  if (handle === undefined) return [snapshot, []];
  const [state, effects] = handle(snapshot.context, event);
  return state === snapshot.context ? [snapshot, effects] : reducerSnapshot(machine, [state, effects]);
}

/** Builds a minimal snapshot for a reducer, with only the fields that the kernel and views read. */
function reducerSnapshot(
  machine: Reducer,
  [context, effects]: Reaction<unknown>,
): readonly [Snapshot, readonly Effect[]] {
  return [{ status: 'active', value: machine.id, context, machine } as unknown as Snapshot, effects];
}

export function scopeOf(machine: Chart, input?: unknown): Scope {
  return scopes.get(machine) ?? createScope(machine, input);
}

function createScope(machine: Chart, input: unknown): Scope {
  const effects: Effect[] = [];
  const scope = inertScope(createActor(machine, { input }), ({ type, params }) => void effects.push({ type, params }));
  const cached = { effects, scope };
  scopes.set(machine, cached);
  return cached;
}

/** What `machine.transition` needs from an actor. `self` is never started. */
export function inertScope(self: AnyActor, actionExecutor: AnyActorScope['actionExecutor']): AnyActorScope {
  return {
    self,
    id: '',
    sessionId: '',
    system: self.system,
    logger: () => {},
    defer: () => {},
    emit: () => {},
    stopChild: () => {},
    actionExecutor,
  };
}
