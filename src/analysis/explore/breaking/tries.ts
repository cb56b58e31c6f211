/** The tries of the search for a breaking run: the user's run, kept runs, the gallery's runs, and random ones. */

import { present } from '../../../core/base/assert.ts';
import { keptIn, memoize } from '../../../core/base/memoize.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { RandomSource } from '../../../core/sim/random-source.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { isOfOneKind } from '../aimed/setting.ts';
import { aimedTries } from '../aimed/tries.ts';
import { guidedSchedule, guidedTry } from '../learning/tries.ts';
import { aimedSpace, isAllowed } from '../space.ts';
import { runUpTo, safetyClaimsOf } from '../target.ts';
import { type Bases, baseScenariosOf, PROMISING } from './bases.ts';
import { type Failure, failureIn, failureOf, RANK, runOf } from './blame.ts';
import { inRounds } from './rounds.ts';
import { varied } from './variations.ts';

/** A failure that was found, in a form that threads can exchange. */
export interface Lead {
  readonly position: number;
  readonly rank: number;
  readonly target: string;
  readonly scenario: Scenario;
  /** It is the run that is kept for just this mistake, so it is short already and shows the worst that is known. */
  readonly isKept: boolean;
}

/** Runs the try at this position. Only a failure of a higher rank than `toBeat` counts. */
type BreakingTries = (position: number, toBeat: Lead | undefined) => Lead | undefined;

/** One aimed try in this many also looks for a stall, which takes more runs. */
const STALL_EVERY = 5;
/** A base is run this far to see whether it uses a rule. */
const PROBE_EVENTS = 4_000;
/** µs. */
const AFTERMATH = 1_000_000;

export interface Breaking {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  /** The runs of the protocol's offered mistakes. */
  readonly kept: readonly Scenario[];
  /** Ends a long try. */
  readonly isLate?: (() => boolean) | undefined;
}

/** Try 0 has the run that is kept for this mistake, and the user's. The promising staged runs follow. */
export function breakingTries(breaking: Breaking): BreakingTries {
  const { protocol } = breaking;
  const bases = baseScenariosOf(breaking.scenario, protocol, breaking.kept);
  const promising = bases.staged.slice(0, PROMISING);
  let later: ReturnType<typeof laterTries> | undefined;
  return (position, toBeat) => {
    const leadOf = (failure: Failure | undefined, isKept = false) =>
      failure && { position, rank: failure.rank, target: failure.hit.target.id, scenario: failure.scenario, isKept };
    if (position === 0) {
      const kept = leadOf(bases.exact && failureOf(runOf(bases.exact, protocol), RANK.none), true);
      if (kept !== undefined && kept.rank >= RANK.invariant) return kept;
      return leadOf(failureIn(bases.own, protocol, kept ? RANK.stall : RANK.none)) ?? kept;
    }
    const staged = promising[position - 1];
    if (staged !== undefined) return leadOf(failureIn(staged, protocol, toBeat?.rank ?? RANK.none));
    later ??= laterTries(bases, breaking);
    return leadOf(later(position - 1 - promising.length, toBeat));
  };
}

/**
 * They come in fours: the next staged run while there is one, in rounds, varied, and aimed. Now and then a guided try
 * takes a random one's place.
 */
function laterTries({ own, staged, ofAimed, ofRounds }: Bases, { protocol, isLate }: Breaking) {
  const choose = chooser(protocol);
  const aim = aimer(protocol);
  const movesAt = guidedSchedule(present(ofAimed[0], 'base of a try'), protocol);
  return (number: number, toBeat: Lead | undefined): Failure | undefined => {
    const random = new RandomSource(number + 1);
    const rank = toBeat?.rank ?? RANK.none;
    const judged = (scenario: Scenario | undefined, least = rank) =>
      scenario && isAllowed(scenario, protocol) ? failureIn(scenario, protocol, Math.max(rank, least)) : undefined;
    const walked = (moves: number) => {
      const targets = safetyClaimsOf(protocol).slice(0, rank < RANK.invariant ? undefined : 1);
      return judged(guidedTry({ base: random.oneOf(ofRounds), protocol, targets, isLate }, number, moves), RANK.stall);
    };
    const place = number % 4;
    const next = place === 0 ? staged[PROMISING + number / 4] : undefined;
    const moves = movesAt(number);
    if (next !== undefined || moves > 0) return judged(next) ?? (moves > 0 ? walked(moves) : undefined);
    // A network that never heals leaves work undone under any rules.
    if (place === 1) return judged(inRounds(random.oneOf(ofRounds), protocol, random), RANK.stall);
    if (place === 2) return judged(varied(choose([own, ...staged], random), protocol, random));
    return judged(aim(choose(ofAimed, random), number + 1, toBeat?.target));
  };
}

/** Draws a base, and prefers one whose run uses a changed rule. Not always: some rules are used only after a fault. */
function chooser(protocol: ProtocolDefinition) {
  const usesRule = memoize(
    (base: Scenario) => Object.keys(runUpTo(base, protocol, PROBE_EVENTS).departures).length > 0,
  );
  return (bases: readonly Scenario[], random: RandomSource): Scenario =>
    random.someOf(bases, 6).find(usesRule) ?? random.oneOf(bases);
}

/** Gives the scenario of an aimed try, if it is worth judging. Its faults go on beyond a claim that is `known` to break. */
function aimer(protocol: ProtocolDefinition) {
  const cache = new Map<string, ReturnType<typeof aimedTries>>();
  return (base: Scenario, position: number, known: string | undefined): Scenario | undefined => {
    const keepsMisses = known === undefined && position % STALL_EVERY === 0;
    const key = `${printText(base, protocol)} ${known} ${keepsMisses}`;
    const tries = keptIn(cache, key, () =>
      aimedTries({
        ...{ base, protocol, keepsMisses, space: aimedSpace(base, protocol) },
        targets: safetyClaimsOf(protocol).filter(({ id }) => id !== known),
        keepsProcesses: !isOfOneKind(base),
      }),
    );
    const scenario = tries(position);
    return scenario && withAftermath(scenario, keepsMisses);
  };
}

/** Adds time for a harm to show, or for work to finish. Many stalls need a process that stays down. */
function withAftermath(scenario: Scenario, staysDown: boolean): Scenario {
  const last = staysDown ? scenario.faults.findLast(({ kind }) => kind === 'crash') : undefined;
  const faults = scenario.faults.map((fault) => (fault === last ? without(fault, 'until') : fault));
  return { ...scenario, faults, duration: scenario.duration + AFTERMATH };
}
