/**
 * Online linearizability of one key. The frontier holds every configuration that some valid order of the history so far
 * leads to. Operations are linearized just in time, when a response requires it (Lowe 2017, “Testing for
 * linearizability”, §4). It is immutable, because keyframes keep references to it.
 */

import type { Json } from '../model/scenario.ts';
import type { OperationInput } from '../model/trace/trace-event.ts';
import { type Configuration, dominates, keyOf, type ReadView } from './frontier-configuration.ts';
import { type GivenUp, NONE_GIVEN_UP, type Pending, withGivenUp, withoutGivenUp } from './frontier-pending.ts';
import { effectOn, explains, onlyObserves, type State } from './register.ts';

export interface Frontier {
  /** The operations whose clients still wait. */
  readonly pending: readonly Pending[];
  readonly givenUp: GivenUp;
  /** Empty if no order explains the responses. */
  readonly configurations: readonly Configuration[];
  /** A limit was exceeded, so the online check has given up on this key. */
  readonly overflowed: boolean;
}

/** Maximum configurations kept per key, and tried per response. More would slow the run down. */
const MAX_KEPT = 400;
const MAX_TRIED = 20_000;
/** Long values are expensive, so these limit the total characters tried and the length of an ambiguous value. */
const MAX_CHARACTERS = 20_000_000;
const MAX_VALUE_LENGTH = 50_000;

export const newFrontier: Frontier = {
  pending: [],
  givenUp: NONE_GIVEN_UP,
  configurations: [{ state: null, done: [], covered: [], used: [], views: [] }],
  overflowed: false,
};

const OVERFLOWED: Frontier = { ...newFrontier, overflowed: true };

/** Handles an invocation. */
export function invoked(frontier: Frontier, operation: number, input: OperationInput): Frontier {
  if (frontier.overflowed) return frontier;
  const pending = [...frontier.pending, { operation, input, abandoned: false }];
  const { configurations: known, givenUp, overflowed } = frontier;
  if (input.op === 'write') return { pending, givenUp, configurations: known, overflowed };
  const before = expandCovered(frontier);
  if (before.overflowed || input.op === 'append') return { ...before, pending };
  const configurations = before.configurations.map((configuration) => ({
    ...configuration,
    views: [...configuration.views, { operation, states: [configuration.state], gaps: [] }],
  }));
  return { ...before, pending, configurations };
}

/** Handles an operation that will get no response. It may take effect at any time, or never. */
export function abandoned(frontier: Frontier, operation: number): Frontier {
  if (frontier.overflowed) return frontier;
  const call = frontier.pending.find((one) => one.operation === operation);
  const pending = frontier.pending.filter((one) => one !== call);
  const givenUp =
    call === undefined || call.input.op === 'read' ? frontier.givenUp : withGivenUp(frontier.givenUp, call);
  const configurations = frontier.configurations.map((configuration) => {
    const { done, used } = configuration;
    const rest = without(configuration, operation);
    return done.includes(operation) ? { ...rest, used: sorted([...used, operation]) } : rest;
  });
  return prune({ ...frontier, pending, givenUp, configurations });
}

/** Handles an operation that certainly did not take effect. */
export function failed(frontier: Frontier, operation: number): Frontier {
  if (frontier.overflowed) return frontier;
  const configurations = frontier.configurations.filter(({ done }) => !done.includes(operation));
  return complete(frontier, operation, configurations);
}

/** Handles a response. If no configuration remains, the history is not linearizable. */
export function answered(frontier: Frontier, operation: number, result: Json): Frontier {
  const isAnswered = (one: Pending) => one.operation === operation;
  const call = frontier.pending.find(isAnswered) ?? allPending(frontier).find(isAnswered);
  if (frontier.overflowed || call === undefined) return frontier;
  const [only] = frontier.configurations;
  if (only !== undefined && isAlone(frontier)) return answeredAlone(only.state, call.input, result);
  if (frontier.configurations.some(({ state }) => (state?.length ?? 0) > MAX_VALUE_LENGTH)) return OVERFLOWED;
  const reached = onlyObserves(call.input, result)
    ? observe(frontier, call, result)
    : takeEffect(frontier, call, result);
  return reached === undefined ? OVERFLOWED : complete(frontier, operation, reached);
}

/** Fast path: the operation had no concurrent ones, and only one state is possible. */
function isAlone({ pending, givenUp, configurations }: Frontier): boolean {
  const [only, other] = configurations;
  if (only === undefined || other !== undefined || pending.length + givenUp.calls.length > 1) return false;
  const { done, covered, used, views } = only;
  return (
    done.length + covered.length + used.length === 0 &&
    views.every(({ states, gaps }) => states.length + gaps.length === 1)
  );
}

function answeredAlone(before: State, input: OperationInput, result: Json): Frontier {
  if (!explains(before, input, result))
    return { pending: [], givenUp: NONE_GIVEN_UP, configurations: [], overflowed: false };
  const state = onlyObserves(input, result) ? before : effectOn(before, input);
  const configurations = [{ state, done: [], covered: [], used: [], views: [] }];
  return { pending: [], givenUp: NONE_GIVEN_UP, configurations, overflowed: false };
}

function observe(frontier: Frontier, call: Pending, result: Json): Configuration[] | undefined {
  const pending = allPending(frontier);
  const possible = frontier.configurations.filter(({ done }) => !done.includes(call.operation));
  const others = pending.filter((other) => other !== call);
  const seen = (configuration: Configuration) =>
    viewOf(configuration, call)?.states.some((state) => explains(state, call.input, result)) === true;
  const inGaps = possible
    .filter((configuration) => !seen(configuration))
    .flatMap((configuration) => fillGaps(configuration, call, result, pending));
  const goal = call.input.op === 'read' ? result : null;
  const arrived = (configuration: Configuration) => (seen(configuration) ? configuration : undefined);
  return reach([...possible, ...inGaps], pending, others, goal, arrived);
}

function takeEffect(frontier: Frontier, call: Pending, result: Json): Configuration[] | undefined {
  if (frontier.givenUp.areAllWrites && frontier.pending.every(({ input }) => input.op === 'write'))
    return coverOthers(frontier, call);
  const pending = allPending(frontier);
  const others = pending.filter((other) => other !== call);
  return reach(frontier.configurations, pending, others, null, (configuration, isWasted) => {
    if (configuration.done.includes(call.operation)) return configuration;
    if (isWasted(call) || !explains(configuration.state, call.input, result)) return undefined;
    return applyOperation(configuration, call, pending);
  });
}

/**
 * Fast path of `takeEffect` when all pending operations are writes. No read can see an overwritten value, so any of the
 * others may have come before the completed write, in any order.
 */
function coverOthers({ pending, configurations }: Frontier, { operation, input }: Pending): Configuration[] {
  const others = pending.map((other) => other.operation);
  const state = effectOn(null, input);
  return configurations.flatMap((configuration) => {
    const { done, covered, used } = configuration;
    if (done.includes(operation)) return [configuration];
    const now = { state, done, covered: others.filter((other) => !done.includes(other)), used, views: [] };
    return covered.includes(operation) ? [configuration, now] : [now];
  });
}

/** Expands `covered` into one configuration per subset. */
function expandCovered(frontier: Frontier): Frontier {
  if (frontier.configurations.every(({ covered }) => covered.length === 0)) return frontier;
  const configurations = frontier.configurations.flatMap(({ covered, ...configuration }) => {
    const subsets: (readonly number[])[] = [configuration.done];
    for (const operation of covered) subsets.push(...subsets.map((subset) => [...subset, operation]));
    return subsets.map((done) => ({ ...configuration, done: sorted([...done]), covered: [] }));
  });
  return prune({ ...frontier, configurations });
}

/**
 * Variants of a configuration with an abandoned write inserted into a gap, where `call` and other pending reads can
 * have seen it.
 */
function fillGaps(
  configuration: Configuration,
  call: Pending,
  result: Json,
  pending: readonly Pending[],
): Configuration[] {
  const { used, views } = configuration;
  const writes = pending.filter(
    (other) =>
      other.abandoned &&
      other.input.op === 'write' &&
      !used.includes(other.operation) &&
      explains(effectOn(null, other.input), call.input, result) &&
      !hasFreeTwin(used, other, pending),
  );
  const gaps = viewOf(configuration, call)?.gaps ?? [];
  return writes.flatMap(({ operation, input }) =>
    gaps
      .filter(({ invoked }) => operation <= invoked)
      .map((gap) => ({
        ...configuration,
        used: sorted([...used, operation]),
        views: views.map((view) =>
          view.gaps.some(({ write }) => write === gap.write) ? withState(view, effectOn(null, input)) : view,
        ),
      })),
  );
}

/** Whether `next` would overwrite the abandoned operation that was just applied, making that step pointless. */
type IsWasted = (next: Pending) => boolean;

/**
 * From each configuration, applies other pending operations until `arrived` accepts the result. Returns the accepted
 * configurations, or undefined if a limit is exceeded. If `arrived` applied the completed operation itself, the search
 * also continues, since others may precede it. `goal` is the value read, if any.
 */
function reach(
  from: readonly Configuration[],
  pending: readonly Pending[],
  others: readonly Pending[],
  goal: Json,
  arrived: (configuration: Configuration, isWasted: IsWasted) => Configuration | undefined,
): Configuration[] | undefined {
  const found = new Map<string, Configuration>();
  const tried = new Set<string>();
  let characters = 0;
  const open: { readonly here: Configuration; readonly last: Pending | undefined }[] = from.map((here) => ({
    here,
    last: undefined,
  }));
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { here, last } = next;
    const key = `${keyOf(here)}${last?.abandoned === true ? last.input.op : ''}`;
    characters += key.length;
    if (characters > MAX_CHARACTERS) return undefined;
    if (tried.has(key)) continue;
    tried.add(key);
    if (tried.size > MAX_TRIED) return undefined;
    // Gaps already account for an overwritten abandoned write. Other operations must show up in the views of pending
    // reads.
    const isWasted: IsWasted = ({ input }) =>
      input.op === 'write' && last?.abandoned === true && (last.input.op === 'write' || here.views.length === 0);
    const end = arrived(here, isWasted);
    if (end !== undefined) found.set(keyOf(end), end);
    if (end === here) continue;
    for (const call of others) {
      if (isWasted(call) || !mayTakeEffect(here, call, others)) continue;
      const there = applyOperation(here, call, pending);
      // Prune an abandoned operation that leads away from the value read, if no other read can observe it.
      const canPrune = call.abandoned && here.views.length === 1 && typeof goal === 'string';
      if (canPrune && !goal.startsWith(there.state ?? '')) continue;
      open.push({ here: there, last: call });
    }
  }
  return [...found.values()];
}

function mayTakeEffect({ state, done, used }: Configuration, call: Pending, others: readonly Pending[]): boolean {
  const { operation, input } = call;
  if (input.op === 'read' || done.includes(operation) || used.includes(operation)) return false;
  if (input.op === 'cas' && state !== (input.expected ?? null)) return false;
  return !call.abandoned || (effectOn(state, input) !== state && !hasFreeTwin(used, call, others));
}

/** Symmetry: of identical abandoned operations, the earliest is used first. */
function hasFreeTwin(used: readonly number[], call: Pending, others: readonly Pending[]): boolean {
  const { op, value, expected } = call.input;
  return others.some(
    ({ operation, input, abandoned }) =>
      abandoned &&
      operation < call.operation &&
      input.op === op &&
      input.value === value &&
      input.expected === expected &&
      !used.includes(operation),
  );
}

function applyOperation(
  configuration: Configuration,
  { operation, input, abandoned }: Pending,
  pending: readonly Pending[],
): Configuration {
  const state = effectOn(configuration.state, input);
  const { done, covered, used } = configuration;
  const gap = input.op === 'write' ? { write: operation, invoked: pending.at(-1)?.operation ?? operation } : undefined;
  return {
    state,
    done: abandoned ? done : sorted([...done, operation]),
    covered,
    used: abandoned ? sorted([...used, operation]) : used,
    views: withoutView(configuration, operation).map((view) => {
      const seen = withState(view, state);
      return gap === undefined ? seen : { ...seen, gaps: [...seen.gaps, gap] };
    }),
  };
}

function withState(view: ReadView, state: State): ReadView {
  return view.states.includes(state) ? view : { ...view, states: [...view.states, state] };
}

function viewOf({ views }: Configuration, { operation }: Pending): ReadView | undefined {
  return views.find((view) => view.operation === operation);
}

function complete(frontier: Frontier, operation: number, reached: readonly Configuration[]): Frontier {
  const configurations = reached.map((configuration) => without(configuration, operation));
  const pending = frontier.pending.filter((call) => call.operation !== operation);
  const givenUp =
    pending.length < frontier.pending.length ? frontier.givenUp : withoutGivenUp(frontier.givenUp, operation);
  return prune({ ...frontier, pending, givenUp, configurations });
}

/** Including the abandoned operations, in order of invocation. */
function allPending({ pending, givenUp: { calls } }: Frontier): readonly Pending[] {
  return calls.length === 0 ? pending : [...calls.slice(0), ...pending].sort((a, b) => a.operation - b.operation);
}

/** Removes dominated configurations, and overflows if too many remain. */
function prune(frontier: Frontier): Frontier {
  const groups = new Map<string, Configuration[]>();
  const isCompact = frontier.configurations.some(({ covered }) => covered.length > 0);
  for (const configuration of frontier.configurations) {
    const { state, done } = configuration;
    const key = JSON.stringify(isCompact ? state : [state, done]);
    const group = groups.get(key) ?? [];
    if (group.some((other) => dominates(other, configuration))) continue;
    groups.set(key, [...group.filter((other) => !dominates(configuration, other)), configuration]);
  }
  const configurations = [...groups.values()].flat();
  return configurations.length > MAX_KEPT ? OVERFLOWED : { ...frontier, configurations };
}

/** Removes an operation that has completed or was abandoned. */
function without(configuration: Configuration, operation: number): Configuration {
  const isOther = (other: number) => other !== operation;
  return {
    ...configuration,
    done: configuration.done.filter(isOther),
    covered: configuration.covered.filter(isOther),
    views: withoutView(configuration, operation),
  };
}

function withoutView({ views }: Configuration, operation: number): readonly ReadView[] {
  return views.some((view) => view.operation === operation)
    ? views.filter((view) => view.operation !== operation)
    : views;
}

function sorted(operations: number[]): readonly number[] {
  return operations.sort((a, b) => a - b);
}
