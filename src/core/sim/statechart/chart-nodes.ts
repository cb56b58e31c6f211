/** Helpers for walking the state nodes of a chart. */
import { isChart } from './actor.ts';
import type { Chart, Machine } from './machine.ts';

export type Node = Chart['root'];

/** The states without children. A reducer has none. */
export function leafStates(machine: Machine): readonly Node[] {
  return isChart(machine) ? leavesOf(machine.root) : [];
}

/** XState types the children as configurations, but in a built machine they are nodes. */
export function childrenOf(node: Node | undefined): Readonly<Record<string, Node>> {
  return (node?.states ?? {}) as unknown as Readonly<Record<string, Node>>;
}

export function leavesOf(node: Node): readonly Node[] {
  if (node.type === 'history') return [];
  const children = Object.values(childrenOf(node));
  return children.length === 0 ? [node] : children.flatMap(leavesOf);
}

/** The state and its ancestors, innermost first. */
export function ancestry(node: Node): readonly Node[] {
  return node.parent === undefined ? [node] : [node, ...ancestry(node.parent as Node)];
}

/** The names of a chart's delays; a reducer has none. */
export function delaysOf(machine: Machine): readonly string[] {
  return leafStates(machine)
    .flatMap(ancestry)
    .flatMap(({ after }) => after.map(({ delay }) => String(delay)));
}
