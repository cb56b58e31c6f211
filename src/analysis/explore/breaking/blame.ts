/** Decides whether a run fails because of its changed rules: the same scenario without them must not fail that way. */
import { holdAt } from '../../../core/hand/play.ts';
import { MAX_DURATION } from '../../../core/scenario/limits.ts';
import { canGoOn, FLOOD, protocolFor } from '../../../core/sim/changes/changed-protocol.ts';
import { operationWork } from '../../../core/sim/define/work.ts';
import { advance, begin, passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Work } from '../../../core/sim/protocol/work.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Scenario, TrueTime } from '../../../core/sim/scenario.ts';
import { type Found, firstHitIn, type Hit, safetyClaimsOf, type Target, targetsOf } from '../target.ts';

/** How well a failure shows what the rule is for. `invariant`: a claim is broken, but nothing has come of it. */
export const RANK = { none: 0, stall: 1, invariant: 2, harm: 3 } as const;

export interface Failure extends Found {
  readonly rank: number;
}

/** Enough for a flood to build up. */
const MAX_EVENTS = 6 * FLOOD;
const SLICE = 200;
/** A stall must last this much beyond the run's duration, µs. */
const MORE_TIME = 5_000_000;
/** A stall may be luck unless it shows with several seeds. Not with all: another seed may elect another leader. */
const SEEDS = { needed: 4, most: 10 };

/** The run's failure of the highest rank, if that is above `toBeat`. */
export function failureIn(scenario: Scenario, protocol: ProtocolDefinition, toBeat: number): Failure | undefined {
  if (!isFair(scenario, protocol)) return undefined;
  const run = runOf(scenario, protocol, safetyClaimsOf(protocol)[0]);
  const broken = hitsIn(run, safetyClaimsOf(protocol));
  const stalls = toBeat < RANK.stall ? stallsIn(run) : [];
  if ((worstOf(broken, protocol)?.rank ?? RANK.none) <= toBeat && stalls.length === 0) return undefined;
  const control = runOf(original(scenario), protocol);
  const isNew = (hit: Hit) => isSpared(control, hit);
  const worst = worstOf(broken.filter(isNew), protocol);
  if (worst !== undefined) return worst.rank > toBeat ? { scenario, ...worst } : undefined;
  const hit = stalls.filter(isNew).find((one) => isLastingStall({ scenario, hit: one }, protocol));
  return hit && { scenario, hit, rank: RANK.stall };
}

/** The hit on this target, if the changed rules are to blame for it. */
export function blamedHit(run: Simulation, target: Target): Hit | undefined {
  const { scenario, protocol } = run;
  const hit = hitOn(run, target);
  return hit && isFair(scenario, protocol) && isSpared(runOf(original(scenario), protocol), hit) ? hit : undefined;
}

/** Whether neither more time nor other luck helps the changed rules, while the original ones never stall. */
export function isLastingStall({ scenario, hit: { target } }: Found, protocol: ProtocolDefinition): boolean {
  const duration = Math.min(scenario.duration + MORE_TIME, MAX_DURATION);
  const stalls = (one: Scenario) => hitOn(runOf(one, protocol, target), target, scenario.duration) !== undefined;
  const tried: Scenario[] = [];
  for (let stalled = 0; stalled < SEEDS.needed; ) {
    const one = { ...scenario, seed: (scenario.seed + tried.length) >>> 0 };
    tried.push(one);
    if (stalls({ ...one, duration })) stalled += 1;
    if (stalled === 0 || tried.length - stalled > SEEDS.most - SEEDS.needed) return false;
  }
  return !tried.some((one) => stalls(original(one)));
}

/** Ends early at the target, at an overflow, or when a process halts. */
export function runOf(scenario: Scenario, protocol: ProtocolDefinition, target?: Target): Simulation {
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
  return protocolFor(original(scenario), protocol).whyImpossibleStart?.(scenario) === undefined;
}

function original({ rules: _, ...scenario }: Scenario): Scenario {
  return scenario;
}

function isSpared(control: Simulation, { target, at }: Hit): boolean {
  return control.reached >= at && hitOn(control, target) === undefined;
}

function hitOn(run: Simulation, target: Target, dueBy?: TrueTime): Hit | undefined {
  if (target.kind !== 'work') return firstHitIn(run, [target]);
  return undoneIn(run, dueBy).find((hit) => hit.target.id === target.id);
}

function hitsIn(run: Simulation, targets: readonly Target[]): readonly Hit[] {
  return targets.flatMap((target) => hitOn(run, target) ?? []);
}

function livenessClaimsOf(protocol: ProtocolDefinition): readonly Target[] {
  return targetsOf(protocol).filter((_, index) => protocol.monitors[index]?.type === 'liveness');
}

function stallsIn(run: Simulation): readonly Hit[] {
  return [...hitsIn(run, livenessClaimsOf(run.protocol)), ...undoneIn(run)];
}

/** A hit at the end of the run for each kind of work with a job that was due by then and is not done. */
function undoneIn(run: Simulation, dueBy = run.reached): readonly Hit[] {
  const { scenario, protocol, status, reached } = run;
  if (status !== 'finished' || run.overflow || holdAt(scenario, reached - 1) !== undefined) return [];
  // Ongoing work has a job under way at any end.
  const isUndone = ({ jobs, isOngoing }: Work) =>
    jobs.some((job) => job.status !== 'done' && job.from <= (isOngoing ? dueBy / 2 : dueBy));
  return (protocol.work?.(passingWorld(run, reached), run) ?? operationWork(run)).filter(isUndone).map(({ id }) => ({
    target: { kind: 'work', id, title: id },
    at: reached,
    events: [],
    message: '',
    simulation: run,
  }));
}
