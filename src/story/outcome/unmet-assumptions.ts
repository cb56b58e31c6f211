/** Finds the claims that a lost disk or an impossible start has broken. A second run without it shows which. */
import * as strings from '#strings/lost-disk.ts';
import { memoizePieces } from '../../core/base/memoize.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Fault, Scenario } from '../../core/model/scenario.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Verdict } from '../../core/sim/protocol/claims.ts';
import { toUnresolvedLine, writtenOf } from '../../core/sim/staging/written.ts';
import { extraRun } from '../extra-run.ts';

/** A sentence for each such claim, by its id. */
export type AssumptionNotes = ReadonlyMap<string, string>;

const NONE: AssumptionNotes = new Map();

/** A claim gets no note if it also breaks in the second run, or if that run costs too much. */
export const findAssumptionNotes = memoizePieces(function* (run: Simulation): Pieces<AssumptionNotes> {
  const broken = run.verdicts.filter(({ holds }) => holds === false);
  if (run.status === 'running' || broken.length === 0) return NONE;
  return new Map([...(yield* startNotes(run, broken)), ...(yield* diskNotes(run, broken))]);
});

/** Why the start is to blame for a violation. A flaw may need the initial state to show, and is the cause all the same. */
export function startNote({ scenario, protocol }: Pick<Simulation, 'scenario' | 'protocol'>): string | undefined {
  return scenario.flaws.length === 0 ? protocol.whyImpossibleStart?.(scenario) : undefined;
}

function* startNotes(run: Simulation, broken: readonly Verdict[]): Pieces<AssumptionNotes> {
  const why = startNote(run);
  if (why === undefined) return NONE;
  const empty = yield* extraRun(run, { ...run.scenario, initial: {} });
  return new Map(
    broken.filter(({ claim, type }) => type === 'safety' && survives(claim, empty)).map(({ claim }) => [claim, why]),
  );
}

function survives(claim: string, run: Simulation | undefined): boolean {
  return run?.verdicts.some((one) => one.claim === claim && one.holds !== false) ?? false;
}

function* diskNotes(run: Simulation, broken: readonly Verdict[]): Pieces<AssumptionNotes> {
  const wipes = run.scenario.faults
    .filter((fault) => fault.kind === 'wipe')
    .filter(({ process }) => !run.protocol.toleratesWipe?.(process));
  if (wipes.length === 0) return NONE;
  const kept = yield* extraRun(run, withDisksKept(run, wipes));
  const notes = new Map<string, string>();
  for (const { claim, at } of broken) {
    const wiped = new Set(wipes.filter((wipe) => wipe.at <= (at ?? run.reached)).map(({ process }) => process));
    if (wiped.size > 0 && survives(claim, kept)) notes.set(claim, strings.assumesDisks([...wiped], wiped.size));
  }
  return notes;
}

/** Of each of `wipes` only its crash and restart are left, because those alone may break a claim. */
function withDisksKept({ scenario, trace }: Simulation, wipes: readonly Fault[]): Scenario {
  const crashing = new Set(eventsOfKind(trace, 'crash').map((id) => trace.subject(trace.cause(id))));
  const faults = scenario.faults.flatMap((fault, index): Fault[] => {
    if (fault.kind !== 'wipe' || !wipes.includes(fault)) return [fault];
    const { line, condition } = writtenOf(fault);
    const part = (kind: 'crash' | 'restart') =>
      toUnresolvedLine<Fault>({ line: { ...line, kind, process: fault.process }, condition }, scenario);
    return crashing.has(index) ? [part('crash'), part('restart')] : [];
  });
  return { ...scenario, faults };
}
