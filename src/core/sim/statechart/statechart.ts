/** Extracts a machine's states and transitions as plain data, for drawing. */

import { own } from '../../base/own.ts';
import type { MessageKind } from '../protocol/presentation.ts';
import { isChart } from './actor.ts';
import { ancestry, childrenOf, leavesOf, type Node } from './chart-nodes.ts';
import type { Machine, Snapshot } from './machine.ts';

export interface ChartState {
  /** Unique in the machine, e.g. `raft.follower`. */
  readonly id: string;
  /** Path below the root, e.g. `follower` or `primary.idle`. */
  readonly name: string;
  readonly initial: boolean;
  readonly final: boolean;
}

export type Trigger =
  /** `title`: the short name that figures use, e.g. `vote` for `RequestVoteReply`. */
  | { readonly kind: 'event'; readonly name: string; readonly title?: string }
  /** A timer: `name` is the delay's name, or its length in µs. */
  | { readonly kind: 'after'; readonly name: string }
  /** An eventless transition, taken as soon as its guard holds. */
  | { readonly kind: 'always' };

export interface ChartTransition {
  readonly from: string;
  /** The target state; undefined for a targetless transition. */
  readonly to: string | undefined;
  readonly trigger: Trigger;
  readonly guard: string | undefined;
  readonly actions: readonly string[];
}

export interface Statechart {
  readonly id: string;
  /** The leaf states, in definition order. */
  readonly states: readonly ChartState[];
  readonly transitions: readonly ChartTransition[];
}

type Edge = NonNullable<Node['always']>[number];

/** The prefix of XState's event types for delayed transitions. */
const AFTER = 'xstate.after.';

const edges = new WeakMap<ChartTransition, Edge>();

/** The XState transition that this one was extracted from. */
export function edgeOf(transition: ChartTransition): Edge | undefined {
  return edges.get(transition);
}

/**
 * A compound state's transitions are listed at each of its leaves. A reducer has no states or transitions. Of the
 * chart's extensions it has only those named.
 */
export function statechartOf(
  machine: Machine,
  messages: readonly MessageKind[] = [],
  extensions: readonly string[] = [],
): Statechart {
  if (!isChart(machine)) return { id: machine.id, states: [], transitions: [] };
  const { root } = machine;
  const first = new Set(initialLeaves(root).map((node) => node.id));
  const isShown = ({ meta }: Node | Edge) => meta?.extension === undefined || extensions.includes(meta.extension);
  const leaves = leavesOf(root).filter(isShown);
  const titles = new Map(messages.map(({ type, title }) => [type, title]));
  const titled = (transition: ChartTransition): ChartTransition => {
    const { trigger } = transition;
    const title = trigger.kind === 'event' ? titles.get(trigger.name) : undefined;
    return trigger.kind !== 'event' || title === undefined
      ? transition
      : { ...transition, trigger: { ...trigger, title } };
  };
  return {
    id: machine.id,
    states: leaves.map((node) => ({
      id: node.id,
      name: node.path.join('.') || node.key,
      initial: first.has(node.id),
      final: node.type === 'final',
    })),
    transitions: leaves.flatMap((leaf) =>
      ancestry(leaf).flatMap((node) =>
        edgesOf(node)
          .filter(isShown)
          .map((edge) => {
            const transition = titled(transitionOf(edge, leaf, node));
            edges.set(transition, edge);
            return transition;
          }),
      ),
    ),
  };
}

/** Ids of the states that are active in a snapshot of the machine. */
export function activeStates(machine: Machine, snapshot: Snapshot): readonly string[] {
  if (!isChart(machine)) return [];
  const names = pathsOf(snapshot.value as StateValue, []);
  return names.map((path) => leafAt(machine.root, path)?.id ?? '').filter((id) => id !== '');
}

type StateValue = string | { readonly [key: string]: StateValue | undefined };

function pathsOf(value: StateValue, above: readonly string[]): readonly (readonly string[])[] {
  if (typeof value === 'string') return [[...above, value]];
  return Object.entries(value).flatMap(([key, below]) =>
    below === undefined ? [[...above, key]] : pathsOf(below, [...above, key]),
  );
}

function leafAt(root: Node, path: readonly string[]): Node | undefined {
  return path.reduce<Node | undefined>((node, key) => own(childrenOf(node), key), root);
}

function initialLeaves(node: Node): readonly Node[] {
  const children = Object.values(childrenOf(node));
  if (children.length === 0) return [node];
  if (node.type === 'parallel') return children.flatMap(initialLeaves);
  const targets = (node.initial?.target ?? []) as readonly Node[];
  return targets.flatMap(initialLeaves);
}

function edgesOf(node: Node): readonly Edge[] {
  return [...[...node.transitions.values()].flat(), ...(node.always ?? [])];
}

function transitionOf(edge: Edge, leaf: Node, owner: Node): ChartTransition {
  const target = edge.target?.[0] as Node | undefined;
  return {
    from: leaf.id,
    to: target === undefined ? undefined : initialLeaves(target)[0]?.id,
    trigger: triggerOf(edge, owner),
    guard: nameOf(edge.guard),
    actions: (edge.actions ?? []).map((action) => nameOf(action) ?? '').filter((name) => name !== ''),
  };
}

function triggerOf({ eventType }: Edge, owner: Node): Trigger {
  if (eventType === '') return { kind: 'always' };
  if (!eventType.startsWith(AFTER)) return { kind: 'event', name: eventType };
  return { kind: 'after', name: eventType.slice(AFTER.length, -(owner.id.length + 1)) };
}

/** The name of a guard or action; undefined for an inline function. */
function nameOf(rule: unknown): string | undefined {
  if (typeof rule === 'string') return rule;
  if (typeof rule === 'object' && rule !== null && 'type' in rule && typeof rule.type === 'string') return rule.type;
  return undefined;
}
