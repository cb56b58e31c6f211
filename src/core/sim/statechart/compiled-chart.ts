/**
 * Compiles a statechart into a lookup table from leaf state and event type to guards, actions and target. Charts that
 * use unsupported features fall back to XState. A test checks for every protocol that the table and XState agree
 * (docs/dev/adr/statecharts.md).
 */

import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { present } from '../../base/assert.ts';
import type { Chart, Effect, ProcessEvent, Reaction, Snapshot } from './machine.ts';

export interface CompiledChart {
  /** Keyed by leaf state. */
  readonly states: ReadonlyMap<AnyStateNode, CompiledState>;
  /** The initial state, with the actions that enter it and a snapshot that has no context yet. */
  readonly initial: { readonly state: CompiledState; readonly entry: CompiledTransition; readonly blank: Snapshot };
}

/** The snapshot fields that identify the active states. */
type ActiveStates = Pick<Snapshot, '_nodes' | 'value' | 'tags'>;

/** A leaf state, including the transitions that it inherits from its ancestors. */
interface CompiledState extends ActiveStates {
  readonly on: ReadonlyMap<string, readonly CompiledTransition[]>;
  /** Eventless transitions. */
  readonly always: readonly CompiledTransition[];
}

interface ActionArgs {
  readonly context: unknown;
  readonly event: ProcessEvent;
}

/** A transition, resolved for one source leaf. */
interface CompiledTransition {
  readonly guard: Query<boolean> | undefined;
  /** Exit actions, then the transition's own, then entry actions. */
  readonly actions: readonly Action[];
  /** undefined for a targetless transition. */
  readonly to: AnyStateNode | undefined;
}

type Action =
  | { readonly kind: 'compute'; readonly compute: (context: unknown, event: ProcessEvent) => Reaction<unknown> }
  | { readonly kind: 'startTimer'; readonly event: ProcessEvent; readonly id: string; readonly delay: Delay }
  | { readonly kind: 'effect'; readonly effect: Effect };
type Delay = number | Query<number>;
type Query<Answer> = (context: unknown, event: ProcessEvent) => Answer;

/** Mutable working state while one event is processed. */
interface Macrostep {
  readonly chart: CompiledChart;
  readonly event: ProcessEvent;
  readonly effects: Effect[];
  state: CompiledState;
  context: unknown;
  changed: boolean;
}

/** Returns the same result as XState, or undefined if the snapshot's state is not in the table. */
export function react(
  chart: CompiledChart,
  snapshot: Snapshot,
  event: ProcessEvent,
): readonly [Snapshot, readonly Effect[]] | undefined {
  const state = chart.states.get(snapshot._nodes[snapshot._nodes.length - 1] as AnyStateNode);
  if (state === undefined) return undefined;
  const macrostep: Macrostep = { chart, event, effects: [], state, context: snapshot.context, changed: false };
  const transition = firstEnabled(state.on.get(event.type), macrostep);
  if (transition !== undefined) takeTransition(macrostep, transition);
  if (macrostep.state.always.length > 0) takeEventless(macrostep);
  const { context, changed, effects } = macrostep;
  if (!changed) return [snapshot, effects];
  return [snapshotAt(macrostep.state === state ? snapshot : macrostep.state, snapshot, context), effects];
}

/** Returns the same result as XState's `getInitialSnapshot`. */
export function enter(chart: CompiledChart, input: unknown): readonly [Snapshot, readonly Effect[]] {
  const { state, entry, blank } = chart.initial;
  const { context: create = {} } = blank.machine.config;
  const context = typeof create === 'function' ? create({ input }) : create;
  const macrostep: Macrostep = {
    chart,
    event: { type: 'xstate.init', input },
    effects: [],
    state,
    context,
    changed: false,
  };
  takeTransition(macrostep, entry);
  takeEventless(macrostep);
  return [snapshotAt(macrostep.state, blank, macrostep.context), macrostep.effects];
}

/** Lists every field, because a spread copy is several times slower. */
function snapshotAt({ _nodes, value, tags }: ActiveStates, before: Snapshot, context: unknown): Snapshot {
  const { status, output, error, machine, children, historyValue, matches, hasTag, can, getMeta, toJSON } = before;
  // biome-ignore format: one line a group
  return {
    status, output, error, machine, context, _nodes, value, tags, children, historyValue,
    matches, hasTag, can, getMeta, toJSON,
  } as Snapshot; // the status is unchanged
}

/** Takes eventless transitions until none is enabled or one changes nothing. */
function takeEventless(macrostep: Macrostep): void {
  const before = macrostep.changed;
  let everChanged = before;
  for (
    let transition = firstEnabled(macrostep.state.always, macrostep);
    transition !== undefined;
    transition = macrostep.changed ? firstEnabled(macrostep.state.always, macrostep) : undefined
  ) {
    macrostep.changed = false;
    takeTransition(macrostep, transition);
    everChanged ||= macrostep.changed;
  }
  macrostep.changed = everChanged;
}

function firstEnabled(
  candidates: readonly CompiledTransition[] | undefined,
  { context, event }: ActionArgs,
): CompiledTransition | undefined {
  if (candidates === undefined) return undefined;
  for (const transition of candidates)
    if (transition.guard === undefined || transition.guard(context, event)) return transition;
  return undefined;
}

function takeTransition(macrostep: Macrostep, { actions, to }: CompiledTransition): void {
  const { event, effects } = macrostep;
  for (const action of actions) {
    if (action.kind === 'compute') {
      const [context, more] = action.compute(macrostep.context, event);
      if (context !== macrostep.context) {
        macrostep.context = context;
        macrostep.changed = true;
      }
      for (const effect of more) effects.push(effect);
    } else if (action.kind === 'effect') {
      effects.push(action.effect);
    } else {
      const { id, delay } = action;
      const params = {
        event: action.event,
        id,
        delay: typeof delay === 'number' ? delay : delay(macrostep.context, event),
      };
      effects.push({ type: 'xstate.raise', params });
    }
  }
  if (to === undefined) return;
  const state = macrostep.chart.states.get(to) as CompiledState; // every leaf is in the table
  if (state !== macrostep.state) macrostep.changed = true;
  macrostep.state = state;
}

/** undefined if the chart uses an unsupported feature. */
export function compile(chart: Chart): CompiledChart | undefined {
  const nodes = withDescendants(chart.root);
  if (!nodes.every(isSupported)) return undefined;
  const leaves = nodes.filter(({ type }) => type === 'atomic');
  const states = new Map(leaves.map((node) => [node, compileState(node)]));
  const entered = [chart.root, ...initialWithin(chart.root)];
  const state = present(states.get(entered.at(-1) ?? chart.root), 'initial state');
  const actions = entered.flatMap(({ entry }) => entry.flatMap((one) => actionOf(chart, one) ?? []));
  const blank = chart.resolveState({ value: state.value, context: {} });
  return { states, initial: { state, entry: { guard: undefined, actions, to: undefined }, blank } };
}

function withDescendants(node: AnyStateNode): readonly AnyStateNode[] {
  return [node, ...Object.values(node.states).flatMap((inner) => withDescendants(inner as AnyStateNode))];
}

/** The ancestors of `node` and the node itself, outermost first. */
function pathTo(node: AnyStateNode): readonly AnyStateNode[] {
  return node.parent === undefined ? [node] : [...pathTo(node.parent), node];
}

function compileState(node: AnyStateNode): CompiledState {
  const path = pathTo(node);
  const innermostFirst = [...path].reverse();
  const compileAll = (transitions: readonly AnyTransitionDefinition[]) =>
    transitions.map((one) => compileTransition(path, one));
  const types = new Set(path.flatMap(({ transitions }) => [...transitions.keys()]));
  return {
    // Inner states take priority; an ancestor's transition applies only if none of theirs is enabled.
    on: new Map(
      [...types].map((type) => [
        type,
        compileAll(innermostFirst.flatMap(({ transitions }) => transitions.get(type) ?? [])),
      ]),
    ),
    always: compileAll(innermostFirst.flatMap(({ always = [] }) => always)),
    _nodes: [...path],
    value: stateValueOf(path.slice(1)),
    tags: new Set(path.flatMap(({ tags }) => tags)),
  };
}

/** `waiting`, or `{ client: 'waiting' }` for a nested state. */
function stateValueOf([outer, ...inner]: readonly AnyStateNode[]): Snapshot['value'] {
  if (outer === undefined) return {};
  return inner.length === 0 ? outer.key : { [outer.key]: stateValueOf(inner) };
}

function compileTransition(path: readonly AnyStateNode[], transition: AnyTransitionDefinition): CompiledTransition {
  const { source, target, guard, actions } = transition;
  const { machine } = source;
  const compileActions = (list: readonly unknown[]) => list.map((one) => actionOf(machine, one) as Action); // checked by `isSupported`
  const named = typeof guard === 'string' ? machine.implementations.guards[guard] : guard;
  const check = named === undefined ? undefined : queryOf<boolean>(named);
  const [targetNode] = target ?? [];
  if (targetNode === undefined) return { guard: check, actions: compileActions(actions), to: undefined };
  const domainDepth = pathTo(transitionDomain(transition, targetNode)).length;
  const entered = [...pathTo(targetNode), ...initialWithin(targetNode)];
  return {
    guard: check,
    actions: compileActions([
      ...path
        .slice(domainDepth)
        .reverse()
        .flatMap(({ exit }) => exit),
      ...actions,
      ...entered.slice(domainDepth).flatMap(({ entry }) => entry),
    ]),
    to: entered.at(-1),
  };
}

/** The innermost state that is neither exited nor entered (the transition domain in SCXML). */
function transitionDomain({ source, reenter }: AnyTransitionDefinition, target: AnyStateNode): AnyStateNode {
  const targetPath = pathTo(target);
  if (!reenter && targetPath.includes(source)) return source;
  const sourceAncestors = pathTo(source).slice(0, -1);
  return targetPath.slice(0, -1).findLast((node) => sourceAncestors.includes(node)) ?? source.machine.root;
}

function initialWithin(node: AnyStateNode): readonly AnyStateNode[] {
  const [first] = node.type === 'compound' ? node.initial.target : [];
  return first === undefined ? [] : [first, ...initialWithin(first)];
}

function isSupported(node: AnyStateNode): boolean {
  const transitions = [...node.transitions.values(), node.always ?? []].flat();
  return (
    (node.type === 'atomic' || node.type === 'compound') &&
    node.invoke.length === 0 &&
    (node.type === 'atomic' || node.initial.actions.length === 0) &&
    node.transitions.keys().every((type) => !type.includes('*')) &&
    [...node.entry, ...node.exit, ...transitions.flatMap(({ actions }) => actions)].every(
      (one) => actionOf(node.machine, one) !== undefined,
    ) &&
    transitions.every(isSupportedTransition)
  );
}

function isSupportedTransition({ source, target = [], guard, reenter }: AnyTransitionDefinition): boolean {
  const check = typeof guard === 'string' ? source.machine.implementations.guards[guard] : guard;
  return (
    (guard === undefined || (typeof check === 'function' && !('check' in check))) &&
    target.length <= 1 &&
    target.every(({ parent }) => parent !== undefined) &&
    !(reenter && source.parent === undefined)
  );
}

/** The properties found on XState's built-in actions and on ours (`actor.ts`). */
interface ActionProperties {
  readonly type?: string;
  readonly compute?: Extract<Action, { kind: 'compute' }>['compute'];
  readonly event?: unknown;
  readonly id?: string;
  readonly delay?: unknown;
  readonly sendId?: unknown;
}

/** undefined if the action is unsupported. */
function actionOf({ implementations }: Chart, action: unknown): Action | undefined {
  const found = typeof action === 'string' ? implementations.actions[action] : action;
  if (typeof found !== 'function') return undefined;
  const { type, compute, event, id, delay, sendId } = found as ActionProperties;
  if (compute !== undefined) return { kind: 'compute', compute };
  if (type === 'xstate.cancel' && typeof sendId === 'string')
    return { kind: 'effect', effect: { type, params: { sendId } } };
  if (type !== 'xstate.raise' || typeof event !== 'object' || id === undefined) return undefined;
  const wait = typeof delay === 'string' ? implementations.delays[delay] : delay;
  if (typeof wait !== 'number' && typeof wait !== 'function') return undefined;
  return {
    kind: 'startTimer',
    event: event as ProcessEvent,
    id,
    delay: typeof wait === 'number' ? wait : queryOf(wait),
  };
}

/** Unwraps one of our guards or delays (`actor.ts`), or adapts a plain XState one. */
function queryOf<Answer>(found: unknown): Query<Answer> {
  const evaluate = found as ((args: ActionArgs) => Answer) & { readonly compute?: Query<Answer> }; // callers have checked that it is a function
  return evaluate.compute ?? ((context, event) => evaluate({ context, event }));
}
