/** Generates the runs on which an exercise is graded. They are the same for every learner. */

import type { Fault, ProcessId, Scenario } from '../../core/model/scenario.ts';
import { drawWithin } from '../../core/sim/randomness.ts';
import type { Answer, Exercise } from './exercise.ts';

/** Maximum random faults per run. */
const MAX_FAULTS = 4;
/** Fault times are multiples of this, µs. */
const GRID = 1_000;

type Kind = 'crash' | 'partition';

export function runsOf(
  { task, scenario: original }: Exercise,
  { scenario }: Pick<Answer, 'scenario'>,
): readonly Scenario[] {
  const { runs } = task;
  if (runs === undefined) return [scenario];
  return Array.from({ length: runs.seeds }, (_, index) => {
    const seed = (original.seed + index) >>> 0;
    return { ...scenario, seed, faults: [...scenario.faults, ...randomFaults(original, seed, runs.faults)] };
  });
}

/**
 * Non-overlapping faults in the first half of the run. Each leaves a majority up and connected, so a quorum-based
 * algorithm must cope with it.
 */
function randomFaults({ processes, duration }: Scenario, seed: number, kinds: readonly Kind[]): readonly Fault[] {
  const minority = Math.floor((processes.length - 1) / 2);
  if (kinds.length === 0 || minority === 0) return [];
  const drawn = (purpose: string, low: number, high: number) => drawWithin(seed, `exercise/${purpose}`, [low, high]);
  const count = drawn('faults', 1, MAX_FAULTS);
  const span = Math.floor(duration / 2 / count);
  return Array.from({ length: count }, (_, index): readonly Fault[] => {
    const at = round(index * span + drawn(`${index}/at`, 0, Math.floor(span / 3)));
    const until = round((index + 1) * span - drawn(`${index}/until`, 0, Math.floor(span / 3)));
    const affected = sample(processes, drawn(`${index}/size`, 1, minority), (left) =>
      drawn(`${index}/of${left}`, 0, left - 1),
    );
    const kind = kinds[drawn(`${index}/kind`, 0, kinds.length - 1)];
    if (kind === 'crash') return affected.map((process) => ({ kind, process, at, until }));
    const others = processes.filter((process) => !affected.includes(process));
    return [{ kind: 'partition', groups: [affected, others], at, until }];
  }).flat();
}

function round(time: number): number {
  return Math.floor(time / GRID) * GRID;
}

/** A random subset, in process order. */
function sample(all: readonly ProcessId[], count: number, pick: (left: number) => number): readonly ProcessId[] {
  const left = [...all];
  const picked = Array.from({ length: count }, () => left.splice(pick(left.length), 1)[0]);
  return all.filter((process) => picked.includes(process));
}
