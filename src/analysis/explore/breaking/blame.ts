import { atOnce } from '../../../core/base/at-once.ts';
import { joined } from '../../../core/base/words.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MAX_DURATION } from '../../../core/scenario/limits.ts';
import { canGoOn, FLOOD, protocolFor } from '../../../core/sim/changes/changed-protocol.ts';
import { hasDeparted } from '../../../core/sim/changes/first-departures.ts';
import { unchanged, withOriginalRules } from '../../../core/sim/changes/rule-changes.ts';
import { advance, begin, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { lossBeside } from '../../../story/outcome/changed-rules.ts';
import { type Found, firstHitIn, type Hit, runUpTo, safetyClaimsOf, type Target, targetsOf } from '../target.ts';

/** How well a failure shows what the rule is for. `invariant`: a claim is broken, but nothing has come of it. */
export const RANK = { none: 0, cost: 1, stall: 2, invariant: 3, harm: 4 } as const;

export interface Failure extends Found {
  readonly rank: number;
}

/** Enough for a flood to build up. */
const MAX_EVENTS = 6 * FLOOD;
const SLICE = 200;
/** A claim of progress must stay broken this much beyond the run's duration, µs. */
const MORE_TIME = 5_000_000;
/** A stall or a cost may be luck unless it shows with several seeds. Not with all: another seed may elect another leader. */
const SEEDS = { stall: { needed: 4, most: 10 }, cost: { needed: 6, most: 8 } };

/** The run's failure of the highest rank, if that is above `toBeat`. It may be luck. */
export function failureOf(run: Simulation, toBeat: number): Failure | undefined {
  const { scenario, protocol } = run;
  if (!hasDeparted(run) || !isFair(scenario, protocol)) return undefined;
  const broken = hitsIn(run, safetyClaimsOf(protocol));
  if ((worstOf(broken, protocol)?.rank ?? RANK.stall) <= toBeat) return undefined;
  const control = controlOf(run);
  const isNew = (hit: Hit) => isSpared(control, hit);
  const worst = worstOf(broken.filter(isNew), protocol);
  const hit = worst?.hit ?? hitsIn(run, livenessClaimsOf(protocol)).find(isNew) ?? lossIn(run, control);
  const rank = worst?.rank ?? (hit?.target.kind === 'cost' ? RANK.cost : RANK.stall);
  return hit && rank > toBeat ? { scenario, hit, rank } : undefined;
}

/** The scenario's failure above `toBeat`, unless that is luck. */
export function failureIn(scenario: Scenario, protocol: ProtocolDefinition, toBeat: number): Failure | undefined {
  const failure = failureOf(runOf(scenario, protocol), toBeat);
  return failure && isSure(failure) ? failure : undefined;
}

/** The hit on this target, if the changed rules are to blame for it. */
export function blamedHit(run: Simulation, target: Target): Hit | undefined {
  if (!hasDeparted(run) || !isFair(run.scenario, run.protocol)) return undefined;
  if (target.kind !== 'claim') return hitBeside(run, controlOf(run), target);
  const hit = firstHitIn(run, [target]);
  return hit && isSpared(controlOf(run), hit) ? hit : undefined;
}

/** Whether neither more time nor another seed helps the changed rules, while the original ones never fail that way. */
export function isSure({ scenario, rank, hit: { target, simulation } }: Failure): boolean {
  if (rank > RANK.stall) return true;
  const { needed, most } = rank === RANK.stall ? SEEDS.stall : SEEDS.cost;
  const isClaim = target.kind === 'claim';
  const duration = Math.min(scenario.duration + (isClaim ? MORE_TIME : 0), MAX_DURATION);
  // Undone work and costs were judged with extra time already, so the scenario's own seed counts as shown.
  let shown = isClaim ? 0 : 1;
  for (let tried = shown; shown < needed; tried += 1) {
    const other = { ...scenario, seed: (scenario.seed + tried) >>> 0 };
    const run = runOf({ ...other, duration }, simulation.protocol, target);
    const control = controlOf({ scenario: other, protocol: run.protocol });
    if (hitBeside(run, control, target)) shown += 1;
    if (shown === 0 || tried + 1 - shown > most - needed || hitBeside(control, run, target)) return false;
  }
  return true;
}

/** Ends early at the target, which defaults to the main claim, at an overflow, or when a process halts. */
export function runOf(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  target = safetyClaimsOf(protocol)[0],
): Simulation {
  const isOver = ({ verdicts, overflow }: Simulation) =>
    overflow !== undefined ||
    verdicts.some(({ claim, holds }) => holds === false && (claim === target?.id || claim === canGoOn.id));
  let run = begin(scenario, protocol);
  while (run.status === 'running' && run.trace.length < MAX_EVENTS && !isOver(run))
    run = advance(run, scenario.duration, SLICE);
  return run;
}

/** A protocol's first claim is its main one. Of the others, one that breaks after another is its consequence. */
function worstOf(broken: readonly Hit[], protocol: ProtocolDefinition): Pick<Failure, 'hit' | 'rank'> | undefined {
  const own = broken.filter(({ target }) => target.id !== canGoOn.id);
  const main = own.find(({ target }) => target.id === safetyClaimsOf(protocol)[0]?.id);
  const harm = main ?? own.toSorted((a, b) => a.at - b.at)[1];
  if (harm !== undefined) return { hit: harm, rank: RANK.harm };
  return broken[0] && { hit: broken[0], rank: RANK.invariant };
}

/** No algorithm promises anything after a lost disk, or from a state that it cannot reach. */
function isFair(scenario: Scenario, protocol: ProtocolDefinition): boolean {
  if (scenario.faults.some(({ kind }) => kind === 'wipe')) return false;
  return protocolFor(unchanged(scenario), protocol).whyImpossibleStart?.(scenario) === undefined;
}

function controlOf({ scenario, protocol }: Pick<Simulation, 'scenario' | 'protocol'>): Simulation {
  return runUpTo(withOriginalRules(scenario, protocol), protocol, MAX_EVENTS);
}

function isSpared(control: Simulation, { target, at }: Hit): boolean {
  return control.reached >= at && firstHitIn(control, [target]) === undefined;
}

function hitBeside(run: Simulation, other: Simulation, target: Target): Hit | undefined {
  const hit = target.kind === 'claim' ? firstHitIn(run, [target]) : lossIn(run, other);
  return hit?.target.id === target.id ? hit : undefined;
}

function hitsIn(run: Simulation, targets: readonly Target[]): readonly Hit[] {
  return targets.flatMap((target) => firstHitIn(run, [target]) ?? []);
}

function livenessClaimsOf(protocol: ProtocolDefinition): readonly Target[] {
  return targetsOf(protocol).filter((_, index) => protocol.monitors[index]?.type === 'liveness');
}

/** Undone work or a cost that the changed rules cause, as a hit at the run's end. */
function lossIn(run: Simulation, other: Simulation): Hit | undefined {
  const loss = other.status === 'finished' ? atOnce(lossBeside(run, other)) : undefined;
  if (loss === undefined) return undefined;
  const { kind, id, fact, comparison } = loss;
  return {
    target: { kind, id, title: id },
    at: run.reached,
    events: [],
    message: String(joined([fact, comparison])),
    simulation: run,
  };
}
