/** The faults of `--nemesis`, by the rules of Jepsen's `nemesis.combined`. */
import type { Fault } from '../../core/model/scenario.ts';
import { hardSteps, randomSteps, type Span } from './nemesis-steps.ts';
import { pick, randomSequence, shuffled } from './random.ts';
import { nodesOf, type TestSettings } from './settings.ts';
import type { Random } from './workloads/workload.ts';

/** All faults end with the load, or before. */
export function nemesisFaults(settings: TestSettings, load: Span): readonly Fault[] {
  return (settings.hard ? hardSteps : randomSteps)(settings, load)
    .flatMap(({ kind, shape, ...span }) => {
      const random = randomSequence(settings.seed, `${kind}/${span.at - load.at}`);
      const nodes = shuffled(nodesOf(settings), random);
      // As in Jepsen, a size can be 0: less than a third of three nodes is none. A hard run then takes one.
      const least = settings.hard ? 1 : 0;
      if (kind === 'partition') {
        const drawn = shape ?? pick([1, minorityThird(nodes), 'halves', 'ring'], random);
        if (drawn === 'ring' && (nodes.length > 2 || !settings.hard)) return ring(nodes, span);
        const size = typeof drawn === 'number' ? drawn || least : half(nodes);
        return split(nodes.slice(0, size), nodes.slice(size), span);
      }
      const victims = shape === 'all' ? nodes : nodes.slice(0, victimCount(nodes, random) || least);
      return inOrder(victims).map((process): Fault => ({ kind: kind === 'kill' ? 'crash' : kind, process, ...span }));
    })
    .sort((a, b) => a.at - b.at);
}

/** Each node hears a different majority: its neighbours on a ring. Among three nodes that takes one-way cuts. */
function ring(nodes: readonly string[], span: Span): readonly Fault[] {
  if (nodes.length === 3)
    return nodes.map((to, index) => ({
      kind: 'cut',
      from: nodes[(index + 1) % 3] ?? to,
      to,
      bothWays: false,
      ...span,
    }));
  const reach = Math.floor(majority(nodes) / 2);
  return nodes.flatMap((node, index) =>
    split([node], nodes.slice(index + reach + 1, index + nodes.length - reach), span),
  );
}

function split(some: readonly string[], others: readonly string[], span: Span): readonly Fault[] {
  if (some.length === 0 || others.length === 0) return [];
  return [{ kind: 'partition', groups: [inOrder(some), inOrder(others)], ...span }];
}

function victimCount(nodes: readonly string[], random: Random): number | undefined {
  const any = 1 + Math.floor(random() * nodes.length);
  const sizes = [any, 1, minorityThird(nodes), majority(nodes) - 1, majority(nodes), nodes.length];
  return pick(sizes, random);
}

function half(nodes: readonly string[]): number {
  return Math.floor(nodes.length / 2);
}

function majority(nodes: readonly string[]): number {
  return half(nodes) + 1;
}

function minorityThird(nodes: readonly string[]): number {
  return Math.floor((nodes.length - 1) / 3);
}

function inOrder(nodes: readonly string[]): readonly string[] {
  return nodes.toSorted((a, b) => Number(a.slice(1)) - Number(b.slice(1)));
}
