/** How the page presents a verdict. The verdicts in the trace know nothing of this. */

import { fromTrace, rewritten, type Words } from '#say';
import * as strings from '#strings/moments.ts';
import { atTime } from '#strings/work.ts';
import { asSentence, timeText } from '../core/base/words.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import { optionReaders } from '../core/sim/engine/resolve-options.ts';
import { monitorMemories, type Simulation } from '../core/sim/engine/simulation.ts';
import { NO_REASON, type RunFacts, type Verdict } from '../core/sim/protocol/claims.ts';
import { endsHeld, successOf } from './goal.ts';
import { isWarning } from './warnings.ts';

export type Standing = 'broken' | 'warning' | 'holds' | 'awaited' | 'inapplicable';

export interface ShownClaim {
  readonly verdict: Verdict;
  readonly standing: Standing;
  /** Why the claim does not apply, if the verdict's own message does not say so. */
  readonly reason?: string;
}

/** How monitors report that a premise has failed. Their messages are part of the trace, so these words stay. */
const NOT_PROMISED = /^Nothing is promised|from here on nothing is promised|[Nn]ot promised/;

/** A claim whose premise fails does not apply, unless it is broken all the same. */
export function shownClaims(simulation: Simulation): readonly ShownClaim[] {
  const { protocol, scenario, verdicts, matches } = simulation;
  const memories = monitorMemories(simulation);
  const run: RunFacts = {
    scenario,
    option: optionReaders(protocol, scenario).option,
    hasSeen: (id) => matches.some(({ situation }) => situation === id),
  };
  return verdicts.map((verdict, index): ShownClaim => {
    if (isCutShort(simulation, verdict)) return { verdict, standing: 'inapplicable', reason: strings.stopsAtGoal };
    if (verdict.holds === false) return asReported(verdict);
    if (verdict.holds === null && NOT_PROMISED.test(verdict.message)) return { verdict, standing: 'inapplicable' };
    const reason = protocol.monitors[index]?.inapplicable?.(memories[index], run);
    return reason === undefined ? asReported(verdict) : { verdict, standing: 'inapplicable', reason };
  });
}

/** The first claim that is broken, and not merely because the run stops at its goal. */
export function firstBroken(run: Simulation): Verdict | undefined {
  return run.verdicts.find((one) => one.holds === false && !isCutShort(run, one));
}

export function isCutShort(run: Simulation, { holds, type }: Verdict): boolean {
  return holds === false && type === 'liveness' && endsHeld(run) && successOf(run) !== undefined;
}

/** The verdict without regard to its premise. */
export function asReported(verdict: Verdict): ShownClaim {
  if (isWarning(verdict)) return { verdict, standing: 'warning' };
  return { verdict, standing: verdict.holds === null ? 'awaited' : verdict.holds ? 'holds' : 'broken' };
}

export function countOf(claims: readonly ShownClaim[], ...standings: readonly Standing[]): number {
  return claims.filter(({ standing }) => standings.includes(standing)).length;
}

/** Why a claim is broken. If its code gives no reason, the claim is named. */
export function findingOf({ protocol }: Simulation, { claim, message, translation }: Verdict): string {
  const finding = translation ?? asSentence(message);
  const words = protocol.monitors.find(({ id }) => id === claim)?.claim;
  return message === NO_REASON && words !== undefined ? strings.doesNotHold(words) : finding;
}

/** Adds the time. It is still the same sentence. */
export function dated(words: Words, at: TrueTime, tell = atTime): Words {
  return rewritten(words, (text) => tell(timeText(at), text));
}

/** A finding speaks in the present, so anywhere but at its own moment it needs its time. */
export function datedFinding(run: Simulation, verdict: Verdict): Words {
  const finding = fromTrace(findingOf(run, verdict));
  return verdict.at === null || verdict.at >= run.reached ? finding : dated(finding, verdict.at);
}
