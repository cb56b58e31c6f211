/** Finds what is to blame for a run's damage: a broken assumption, a flaw or a setting. */

import * as strings from '#strings/answer.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Flaw } from '../../core/sim/protocol/syntax.ts';
import { departuresOf, flawsInForce } from '../departures.ts';
import { compareRuns } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { extraRun } from '../extra-run.ts';
import { toldOutcome } from '../outcome/account.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { findAssumptionNotes } from '../outcome/unmet-assumptions.ts';

export interface Blame {
  /** A sentence on the assumption, the rule or the setting without which the run would be better. Empty if there is none. */
  readonly cause: string;
  /** The same without quoting the one rule that the run leaves out, for a place that names it already. */
  readonly briefCause?: string;
}

export function* brokenAssumption(run: Simulation): Pieces<Blame> {
  const [note] = (yield* findAssumptionNotes(run)).values();
  const { result } = (yield* findOutcome(run)) ?? {};
  if (result !== 'allowed' && result !== 'broken') return { cause: note ?? '' };
  const flaw = yield* flawToBlame(run);
  if (flaw === undefined) return { cause: note || (yield* ruleOrSetting(run)) };
  const cause = joined([note, strings.leavesOutRule(asSentence(flaw.rule))]);
  return flawsInForce(run).length > 1 ? { cause } : { cause, briefCause: joined([note, strings.missingRuleIsCause]) };
}

function* ruleOrSetting(run: Simulation): Pieces<string> {
  const { result, risk } = (yield* findOutcome(run)) ?? {};
  if (result === 'broken' && run.scenario.rules && hasDeparted(run)) return departuresOf(run)[0]?.text ?? '';
  if (risk === undefined) return '';
  // A risk that the default settings lack comes from a setting.
  const usual = yield* runWith(run, { options: {} });
  const isOfSetting = usual !== undefined && toldOutcome(usual)?.risk === undefined;
  return isOfSetting && !(yield* isBetter(usual, run)) ? '' : String(risk.text);
}

/** Flaws can cover for each other. If the run is better only without all of them, the first one is named. */
function* flawToBlame(run: Simulation): Pieces<Flaw | undefined> {
  const flaws = flawsInForce(run);
  for (const flaw of flaws) {
    const mended = yield* runWith(run, { flaws: run.scenario.flaws.filter((id) => id !== flaw.id) });
    if (mended && (yield* isBetter(mended, run))) return flaw;
  }
  const mended = flaws.length > 1 ? yield* runWith(run, { flaws: [] }) : undefined;
  return mended && (yield* isBetter(mended, run)) ? flaws[0] : undefined;
}

function* runWith(run: Simulation, change: Partial<Scenario>): Pieces<Simulation | undefined> {
  const scenario = normalScenario({ ...run.scenario, ...change }, run.protocol);
  return scenario.ok && run.status === 'finished' && !run.overflow ? yield* extraRun(run, scenario.value) : undefined;
}

function* isBetter(other: Simulation, run: Simulation): Pieces<boolean> {
  return isWorse((yield* compareRuns(run, other)).difference);
}
