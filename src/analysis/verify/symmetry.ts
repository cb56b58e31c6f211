/**
 * Symmetry reduction: states that differ only by a permutation of interchangeable processes count as one. Ip and Dill,
 * “Better verification through symmetry”, 1996.
 */

import { ordersOf } from '../../core/base/orders-of.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { hasOwnRules } from '../../core/sim/changes/rule-lines.ts';
import { comesFirst } from './fingerprints.ts';
import { Renaming } from './rename.ts';
import type { System } from './system.ts';

/** Every permutation is tried for each state, so the reduction is off above this many processes (4! = 24). */
const MAX_INTERCHANGEABLE = 4;

/** A permutation of process names, with caches from original ids to permuted ids. */
interface Permutation {
  readonly renaming: Renaming;
  /** Maps each lane to its permuted lane. */
  readonly lanes: readonly number[];
  readonly locals: number[];
  readonly messages: number[];
  /** By claim and memory. */
  readonly memories: readonly number[][];
}

export class Symmetry {
  private readonly system: System;
  private readonly permutations: readonly Permutation[];
  private readonly permuted: Int32Array;
  /** The local state ids under the least permutation so far. */
  private readonly least: Int32Array;
  /** The canonical fingerprint: that of the least permutation of the state. */
  low = 0;
  high = 0;

  constructor(system: System) {
    this.system = system;
    this.permutations = permutationsOf(system);
    this.permuted = new Int32Array(system.row.length);
    this.least = new Int32Array(system.locals.length);
  }

  get isTrivial(): boolean {
    return this.permutations.length === 0;
  }

  /** Writes the canonical fingerprint of the system's state to `low` and `high`. */
  fingerprint(): void {
    const { system, least, permuted } = this;
    system.fingerprint();
    this.low = system.low;
    this.high = system.high;
    if (this.isTrivial) return;
    least.set(system.locals);
    for (const permutation of this.permutations) {
      this.permuteLocals(permutation);
      // The local states alone usually decide which permutation is least.
      const order = this.compareLocals();
      if (order > 0) continue;
      this.permuteRest(permutation);
      system.fingerprint(permuted, system.size);
      if (order === 0 && !comesFirst(system.low, system.high, this.low, this.high)) continue;
      if (order < 0) least.set(permuted.subarray(0, least.length));
      this.low = system.low;
      this.high = system.high;
    }
  }

  /** Negative if the local states in `permuted` sort before the best so far. */
  private compareLocals(): number {
    const { least, permuted, system } = this;
    const { low, high } = system.processes.localHashes;
    for (let lane = 0; lane < least.length; lane += 1) {
      const [one, best] = [permuted[lane] as number, least[lane] as number];
      if (one !== best)
        return comesFirst(low[one] as number, high[one] as number, low[best] as number, high[best] as number) ? -1 : 1;
    }
    return 0;
  }

  private permuteLocals({ renaming, lanes, locals }: Permutation): void {
    const { system, permuted } = this;
    for (let lane = 0; lane < lanes.length; lane += 1) {
      const local = system.row[lane] as number;
      locals[local] ??= system.processes.renamedLocal(local, renaming, lanes);
      permuted[lanes[lane] as number] = locals[local] as number;
    }
  }

  private permuteRest({ renaming, lanes, messages, memories }: Permutation): void {
    const { system, permuted } = this;
    const { row, width, size, processes, claims } = system;
    for (let claim = 0; claim < memories.length; claim += 1) {
      const index = lanes.length + claim;
      const memory = row[index] as number;
      const cache = memories[claim] as number[];
      cache[memory] ??= claims.renamedMemory(claim, memory, renaming);
      permuted[index] = cache[memory] as number;
    }
    for (let index = lanes.length + memories.length; index < width; index += 1) permuted[index] = row[index] as number;
    for (let index = width; index < size; index += 1) {
      const message = row[index] as number;
      messages[message] ??= processes.renamedMessage(message, renaming, lanes);
      const renamed = messages[message] as number;
      let free = index;
      for (; free > width && system.flights.comesBefore(renamed, permuted[free - 1] as number); free -= 1)
        permuted[free] = permuted[free - 1] as number;
      permuted[free] = renamed;
    }
  }
}

function permutationsOf({ processes, claims, inOrder, isUnreduced }: System): readonly Permutation[] {
  const { protocol, scenario, lanes } = processes;
  // A process that the scenario names is not interchangeable.
  const { processOptions, initial, workload } = scenario;
  // A goal may spell `A1` as `a1`.
  const goal = claims.hasGoal ? lanes.filter((id) => scenario.goal?.toLowerCase().includes(id.toLowerCase())) : [];
  const named = new Set(JSON.stringify([processOptions, initial, workload, goal]).match(/[A-Za-z][A-Za-z0-9]*/g));
  const interchangeable = (protocol.interchangeable?.(scenario.processes) ?? []).filter(
    (id) => !named.has(id) && !hasOwnRules(scenario, id),
  );
  // Which process stands at a place in a sorted list depends on the names.
  const readsEntry = claims.hasGoal && /\w\s*\[|\.\d/.test(scenario.goal ?? '');
  // Permuting sorts messages as a set, which FIFO links forbid. Code claims can name any process.
  if (
    isUnreduced ||
    inOrder ||
    readsEntry ||
    claims.hasCodeClaims ||
    claims.checksAtEnd ||
    interchangeable.length > MAX_INTERCHANGEABLE
  )
    return [];
  return ordersOf(interchangeable)
    .slice(1)
    .map((order) => {
      const names = new Map<ProcessId, ProcessId>(interchangeable.map((id, index) => [id, order[index] ?? id]));
      return {
        renaming: new Renaming(names, lanes),
        lanes: lanes.map((id) => lanes.indexOf(names.get(id) ?? id)),
        locals: [],
        messages: [],
        memories: claims.monitors.map(() => []),
      };
    });
}
