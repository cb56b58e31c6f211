/** The coverage-guided tries of a search: their positions, what they start from, and how long they walk. */

import type { Scenario } from '../../../core/model/scenario.ts';
import { mayBeLate } from '../../../core/sim/engine/service.ts';
import { NotVerifiable } from '../../../core/sim/protocol/any-order.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { RandomSource } from '../../../core/sim/random-source.ts';
import { ReadSetGrew } from '../../verify/judge.ts';
import type { Limits } from '../../verify/search.ts';
import { System } from '../../verify/system.ts';
import { readyTask, type Task } from '../../verify/task.ts';
import { toScenario } from '../../verify/to-scenario.ts';
import type { Allowance } from '../space.ts';
import { isGoal, runUpTo, type Target } from '../target.ts';
import { goExplore } from './go-explore.ts';
import { drawnSetting } from './setting.ts';
import { shorten } from './shorten.ts';

/** The first guided try is short, so that easy bugs do not wait. More moves would not raise the rate of hits. */
const MOVES = { first: 8_000, later: 40_000 };
/** Each aimed try earns so many moves: for itself, and for each event of its run, up to a limit. */
const TRY = { moves: 400, movesAnEvent: 0.2, mostEvents: 4_000 };
/** Timeouts are bounded only by the preference for few of them. */
const LIMITS: Limits = { timeouts: 100, crashes: 4, losses: 100, duplicates: 2, operations: 12, depth: 0, states: 0 };

/**
 * For a position in a search, the moves of its guided try, or 0 if it is another try. The tries before a guided try
 * take about half as long as it does, if their runs are like this scenario's.
 */
export function guidedSchedule(usual: Scenario, protocol: ProtocolDefinition): (position: number) => number {
  const events = Math.min(runUpTo(usual, protocol, TRY.mostEvents).trace.length, TRY.mostEvents);
  const triesIn = (moves: number) => Math.ceil(moves / (TRY.moves + TRY.movesAnEvent * events));
  return (position) => {
    const since = position - triesIn(MOVES.first);
    if (since === 0) return MOVES.first;
    return since > 0 && since % triesIn(MOVES.later) === 0 ? MOVES.later : 0;
  };
}

export interface GuidedSearch {
  readonly base: Scenario;
  readonly protocol: ProtocolDefinition;
  /** One target, or the safety claims. */
  readonly targets: readonly Target[];
  readonly allowance?: Allowance;
  /** Ends a guided try early. */
  readonly isLate?: (() => boolean) | undefined;
}

/** A run by hand that shows a target. It is also undefined where `verify` would refuse the task. */
export function guidedTry(search: GuidedSearch, number: number, moves: number): Scenario | undefined {
  const random = new RandomSource(number);
  const task = taskOf(search, random);
  if (task === undefined) return undefined;
  const { scenario, protocol, claim, limits } = task;
  try {
    const system = new System(scenario, protocol, claim, limits);
    const found = goExplore(system, random, (made) => made < moves && !search.isLate?.());
    return found && toScenario(scenario, protocol, system, shorten(system, found));
  } catch (error) {
    if (error instanceof ReadSetGrew) return guidedTry(search, number, moves);
    if (error instanceof NotVerifiable) return undefined;
    throw error;
  }
}

function limitsWithin({ crashes, duplicates, losses, isTimely }: Allowance): Limits {
  return {
    ...LIMITS,
    timeouts: isTimely ? 0 : LIMITS.timeouts,
    crashes: Math.min(crashes, LIMITS.crashes),
    duplicates: duplicates ? LIMITS.duplicates : 0,
    losses: losses ? LIMITS.losses : 0,
  };
}

function taskOf({ base, protocol, targets, allowance }: GuidedSearch, random: RandomSource): Task | undefined {
  // A walk makes any message late, which such a model excludes.
  if (base.model.timing === 'synchronous' || base.model.gst !== undefined) return undefined;
  // Nor does a walk have queues or random times, so its run would be one of another system.
  if (mayBeLate(base) || base.model.arrivals) return undefined;
  // A goal is asked of the scenario as it is, and code may depend on its processes and requests.
  const scenario = base.code !== undefined || isGoal(targets, protocol) ? base : drawnSetting(base, protocol, random);
  const tasksFor = (claims: readonly (string | undefined)[]) =>
    claims.flatMap((claim) => {
      const ready = readyTask({ scenario, protocol, claim, limits: allowance ? limitsWithin(allowance) : LIMITS });
      return ready.ok ? [ready.value.task] : [];
    });
  const ofAll = targets.length > 1 ? tasksFor([undefined]) : [];
  return ofAll[0] ?? random.someOf(tasksFor(targets.map(({ id }) => id)), 1)[0];
}
