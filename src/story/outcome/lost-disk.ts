/** Finds the claims that a lost disk has broken. No claim declares that it needs a disk: a second run shows it. */
import * as strings from '#strings/lost-disk.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Fault, Scenario } from '../../core/sim/scenario.ts';
import { extraRun } from '../extra-run.ts';

/** A sentence for each such claim, by its id. */
export type DiskNotes = ReadonlyMap<string, string>;

const NONE: DiskNotes = new Map();
const cache = new WeakMap<Simulation, DiskNotes>();

/** A claim gets no note if it also breaks with the disks kept, or if that run costs too much. */
export function* findDiskNotes(run: Simulation): Pieces<DiskNotes> {
  const wipes = run.scenario.faults.filter((fault) => fault.kind === 'wipe');
  const broken = run.verdicts.filter(({ holds }) => holds === false);
  if (run.status === 'running' || wipes.length === 0 || broken.length === 0) return NONE;
  const known = cache.get(run);
  if (known !== undefined) return known;
  const kept = yield* extraRun(run, withDisksKept(run));
  const notes = new Map<string, string>();
  for (const { claim, at } of broken) {
    const wiped = new Set(wipes.filter((wipe) => wipe.at <= (at ?? run.reached)).map(({ process }) => process));
    if (wiped.size > 0 && kept?.verdicts.some((other) => other.claim === claim && other.holds !== false))
      notes.set(claim, strings.assumesDisks([...wiped], wiped.size));
  }
  cache.set(run, notes);
  return notes;
}

/** Of each wipe only its crash and restart are left, because those alone may break a claim. */
function withDisksKept({ scenario, trace }: Simulation): Scenario {
  const crashing = new Set(eventsOfKind(trace, 'crash').map((id) => trace.subject(trace.cause(id))));
  const faults = scenario.faults.flatMap((fault, index): Fault[] => {
    if (fault.kind !== 'wipe') return [fault];
    return crashing.has(index) ? (['crash', 'restart'] as const).map((kind) => ({ ...fault, kind })) : [];
  });
  return { ...scenario, faults };
}
