/** What a scenario can choose: what a node knows, and how often it checks that. */

import type { OptionsOf, OwnOperation, Problem, ProcessId, ProcessInput, Scenario } from '../../toolkit.ts';
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';
import { MAX_BITS, placeOf, sizeOf } from './identifiers.ts';

export const STOICA = 'Stoica et al. 2003';
export const ZAVE = 'Zave 2015, 2017';

export const options = defineOptions({
  bits: {
    kind: 'integer',
    title: 'Identifier bits m',
    hint: 'The ring has 2^m positions, and a finger table has m rows. The number in a node’s name is its position.',
    fallback: 6,
    min: 3,
    max: MAX_BITS,
  },
  fingers: {
    title: 'Fingers',
    hint: 'Each node also knows the owners of the keys 2, 4, 8 and so on ahead of it, up to half the ring. Without them a lookup walks from successor to successor.',
    fallback: true,
  },
  successors: {
    kind: 'integer',
    title: 'Successor list length r',
    hint: 'How many of the next nodes on the ring a node knows.',
    fallback: 2,
    min: 1,
    max: 4,
    ceiling: { of: (processes) => processes.length - 1, because: 'a node lists only other nodes' },
  },
  spares: {
    kind: 'integer',
    title: 'Spare nodes',
    hint: 'So many of the last nodes in "processes" stay outside until they join: "trigger N26 timer=join". The ring begins with at least two.',
    fallback: 0,
    min: 0,
    max: 14,
    ceiling: { of: (processes) => processes.length - 2, because: 'the ring begins with at least two nodes' },
  },
  stabilizeEvery: {
    title: 'Stabilize interval',
    hint: 'How often a node checks its successor and looks up one of its fingers again.',
    fallback: 600 * MS,
    perProcess: true,
  },
  replyTimeout: {
    title: 'Reply timeout',
    hint: 'How long a node waits for another one before it takes it for dead.',
    fallback: 100 * MS,
    perProcess: true,
  },
  ...CLIENT_OPTIONS,
  requestTimeout: {
    ...CLIENT_OPTIONS.requestTimeout,
    fallback: 500 * MS,
    // A node that joins waits as long.
    usedBy: ({ processes, clients }) => [...processes, ...clients],
  },
});

export const ownOperations: readonly OwnOperation[] = [
  {
    op: 'lookup',
    takes: { key: 'position', node: 'server' },
    example: 'lookup key=54 node=N8',
    hint: 'Asks the node who owns the key, which is taken mod 2^bits. Each retry asks the next node.',
  },
];

export type ChordInput = ProcessInput<OptionsOf<typeof options>>;

export function ringSize(scenario: Scenario): number {
  return sizeOf(Number(scenario.options.bits ?? options.bits.fallback));
}

export function checkBits(scenario: Scenario): Problem | undefined {
  const size = ringSize(scenario);
  const highest = Math.max(...scenario.processes.map(placeOf));
  if (highest < size) return undefined;
  const advice = `write "set bits=${highest.toString(2).length}", or name other nodes, as in processes=N0,N1,N3`;
  return { path: 'processes', message: `node ${highest} is beyond the positions 0 to ${size - 1}: ${advice}` };
}

/** The nodes that form a correct ring at time 0. */
export function firstMembers(processes: readonly ProcessId[], spares: number): readonly ProcessId[] {
  return processes.slice(0, Math.max(2, processes.length - spares));
}
